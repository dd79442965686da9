import { posix } from "node:path";
import { stringify } from "yaml";
import type { ReadPath } from "../../commands/import/compose/files";
import { convert, renderRelease } from "../../commands/import/import-file";
import { stackDocument } from "./stacks";

type Files = Readonly<Record<string, string>>;

/** Without backups and policies, which the tests add where they matter. */
const site = {
  ...stackDocument("pi"),
  kubernetes: { ...(stackDocument("pi")["kubernetes"] as object), networkPolicies: false },
  backups: undefined,
  web: { domain: "pi.internal", certificates: "own", from: "home" },
};

function readerOf(files: Files): ReadPath {
  return (path) => {
    if (path in files) return { isFolder: false, text: files[path]! };
    const below = Object.keys(files).filter((file) => file.startsWith(`${path}/`));
    const entries = [...new Set(below.map((file) => posix.relative(path, file).split("/")[0]!))];
    return entries.length > 0 ? { isFolder: true, entries } : undefined;
  };
}

/**
 * Imports old:/srv/shop/compose.yml into the site pi, as the release shop.
 * @param services lines below `services:`
 * @param sections in place of those of the site
 */
export function imported(
  services: string,
  beside: Files = {},
  sections: object = {},
  host = "old",
) {
  const { plan, report, admissions } = convert(
    { stack: "home", file: "compose.yml", old: { host, folder: "/srv/shop" } },
    {
      inventory: {
        file: "home.yaml",
        text: stringify({ ...site, ...sections }),
      },
    },
    readerOf({ "compose.yml": `services:\n  ${services.trim()}\n`, ...beside }),
  );
  const said = report.join("\n");
  const section = (title: string) =>
    (said.split("\n\n").find((paragraph) => paragraph.startsWith(title)) ?? "")
      .split("\n")
      .slice(1)
      .map((line) => line.trim());
  return {
    release: renderRelease(plan) as Record<string, unknown>,
    secrets: Object.fromEntries(plan.secrets),
    admissions,
    said,
    breaking: section("Likely to break"),
    fates: section("Where the data go").map((line) => line.replace(/  +/g, " | ")),
    different: section("Different from Docker"),
  };
}

/** Imports one service that is named like the release. */
export const alone = (fields: string, beside: Files = {}, sections: object = {}) =>
  imported(`shop: { image: a:1, ${fields} }`, beside, sections);

/** What every container gets from `image: a:1` and no limit. */
export const plain = { image: "a:1", memory: "unlimited" } as const;
