import { existsSync } from "node:fs";
import { isInstalled } from "../../lab/toolchain/workstation";
import { quote } from "../../provider/shell-file";
import { actionlint, mypyFolder, ruff } from "./setup";

export interface Linter {
  readonly name: string;
  /** A shell command. `$0` is the path of ruff. */
  readonly command: string;
  /** @default it is one of the npm packages */
  readonly isInstalled?: () => boolean;
}

const cached = (name: string) =>
  `--cache --cache-strategy content --cache-location dist/.${name}cache`;

const packages = [
  "components/kubernetes/live/pods/unkept.py",
  "components/addons/network-policies/kinds/connections/connections.py",
  "components/data/lifecycle/croft_lifecycle",
  "components/storage/fencing/croft_fencing",
].join(" ");

export const linters: readonly Linter[] = [
  {
    name: "shellcheck",
    command: "git ls-files -z '*.sh' | xargs -0 shellcheck --severity=warning",
    isInstalled: () => isInstalled("shellcheck"),
  },
  {
    name: "ruff",
    command: `git ls-files -z '*.py' | xargs -0 "$0" check --quiet --no-cache`,
    isInstalled: () => existsSync(ruff),
  },
  {
    name: "ruff format",
    command: `"$0" format --check --quiet --no-cache ${packages} $(find test/components -type d -name python)`,
    isInstalled: () => existsSync(ruff),
  },
  {
    name: "mypy",
    command: `PYTHONPATH=${quote(mypyFolder)} python3 -m mypy --strict --no-error-summary --cache-dir dist/.mypycache ${packages}`,
    isInstalled: () => existsSync(mypyFolder),
  },
  { name: "actionlint", command: quote(actionlint), isInstalled: () => existsSync(actionlint) },
  { name: "eslint", command: `npx eslint . --max-warnings 0 ${cached("eslint")}` },
  { name: "prettier", command: `npx prettier --check ${cached("prettier")} .` },
];
