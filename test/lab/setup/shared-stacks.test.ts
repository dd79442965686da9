/**
 * `home` and `staging` on shared YAML and TypeScript, as docs/guides/stacks.md and
 * docs/guides/typescript.md describe it, from an installed package. Each test continues where the
 * one before has ended.
 */
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { cacheFolder } from "#lab/paths";
import {
  changes,
  confirmUpdate,
  login,
  notes,
  passphrase,
  RecoverySite,
  sudo,
  unlock,
  yesTo,
} from "../support/recovery";

const site = new RecoverySite("shared", ["nuc", "nas", "mini"]);
const long = { timeout: 3_600_000 };
const sharedYaml = /```yaml\n([^]*?)```/.exec(readFileSync("docs/guides/stacks.md", "utf8"))![1]!;
const [oldTag, newTag] = ["28.5.0-rootless", "29.0.0-rootless"];

const component = `import type { Release } from "croft/inventory";

export const notebook = (name: string, domain = ""): Release => ({
  ...${JSON.stringify(notes("1Gi"))},
  page: { name, port: 8080 },
  secrets: { key: "given" },
  environment: { KEY: "$(secret:key)", DOMAIN: domain },
});
`;

const apps = `import type { Inventory, Stack } from "croft/inventory";
import { notebook } from "../components/notebook";

export default ({ domain }: Stack): Inventory => ({ releases: { todo: notebook("todo", domain) } });
`;

/**
 * @param key the name of the resource that makes the secret
 * @param file that of the resource for the greeting
 */
const programOf = (key: string, file: string) => `import { PrivateKey } from "@pulumi/tls";
import { datacentre, HostFile, HostPackages, HostUnit } from "croft/sdk";

const key = new PrivateKey("${key}", { algorithm: "ED25519" });
const home = datacentre({ secrets: { "todo.key": key.publicKeyOpenssh } });

const host = home.hosts[home.site.name === "home" ? "nas" : "mini"];
const greeting = new HostFile("${file}", { host, path: "/etc/greeting", content: "moin\\n" });
new HostFile("key", { host, path: "/etc/signing.pem", content: key.privateKeyPem });
new HostPackages("tools", { host, packages: ["tree"] });
const text = "[Service]\\nExecStart=/bin/sh -c 'cp /etc/greeting /run/greeted; exec sleep infinity'\\n[Install]\\nWantedBy=multi-user.target\\n";
new HostUnit("greeter", { host, unit: "greeter.service", text, restartOn: [greeting] });

export = { ...home.outputs, key: key.publicKeyOpenssh };
`;

const write = (path: string, text: string) => site.user.write(`datacentre/${path}`, text);
const read = (path: string) => site.user.read(`datacentre/${path}`);

const pulumi = (line: string, stack = "home") =>
  site.user.type(
    `export PULUMI_CONFIG_PASSPHRASE='${passphrase}'; pulumi ${line} --stack ${stack}`,
  );
const up = (stack = "home") => pulumi("up --yes --skip-preview --diff --suppress-outputs", stack);
const expectEmptyPreview = (stack = "home") =>
  pulumi("preview --expect-no-changes --diff --suppress-outputs", stack);

const kubectlOn = (machine: string, args: string) =>
  site.machines.on(machine, `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);
async function variableOn(machine: string, name: string): Promise<string> {
  const code = `import os; print(os.environ["${name}"])`;
  return (await kubectlOn(machine, `-n todo exec deployment/todo -- python3 -c '${code}'`)).trim();
}
const giteaOn = async (machine: string) =>
  /gitea:([^@]*)/.exec(
    await kubectlOn(machine, "-n git get deployment git -o jsonpath={..image}"),
  )![1];

function useLabsPulumi(): void {
  for (const name of ["pulumi", "pulumi-language-nodejs"])
    symlinkSync(join(cacheFolder(), "bin", name), site.user.path(`.local/bin/${name}`));
  // The language host that the lab builds does not read this option from Pulumi.yaml.
  site.user.environment["PULUMI_NODEJS_TYPESCRIPT"] = "true";
}

beforeAll(async () => {
  await site.create({
    images: [oldTag, newTag].map((tag) => ({ image: `docker.gitea.com/gitea:${tag}` })),
  });
  useLabsPulumi();
}, long.timeout);
afterAll(() => site.remove());

test(
  "two stacks come up from shared files, with a component whose secret is an output",
  long,
  async () => {
    await site.init(["nuc", "nas"]);
    await site.user.type(
      `npx croft init staging mini=me@${site.addressOf("mini")} --backups none --alerts none --domain none`,
      ...login,
      changes,
      sudo,
    );
    await site.user.type("npx croft init --typescript && npm install --prefer-offline --no-audit");
    write("stacks/shared.yaml", sharedYaml);
    write("components/notebook.ts", component);
    write("stacks/apps.ts", apps);
    write("index.ts", programOf("first", "greeting"));
    write(
      "stacks/staging.yaml",
      `${read("stacks/staging.yaml")}include: [stacks/shared.yaml, stacks/apps.ts]\n`,
    );
    site.edit({
      include: ["stacks/apps.ts"],
      releases: (parse(sharedYaml) as { releases: object }).releases,
    });
    await site.user.type("npx croft lock");
    expect(await site.user.type("npm test")).toMatch(/pass 2/);

    const [shown] = await Promise.all([
      site.user.type(
        "npx croft up --stack home",
        ["New passphrase", passphrase],
        ["Repeat it:", passphrase],
        confirmUpdate,
      ),
      site.croft("up --yes --stack staging -- --skip-preview"),
    ]);
    site.backupPassphrase = /the passphrase of the backups: (\w+)/.exec(shown)![1]!;
    for (const [stack, machine] of [
      ["home", "nuc"],
      ["staging", "mini"],
    ] as const) {
      const key = await variableOn(machine, "KEY");
      expect(await variableOn(machine, "DOMAIN")).toBe(`${stack}.internal`);
      expect(await pulumi("stack output key", stack)).toContain(key);
    }
    expect(
      await site.machines.on(
        "nas",
        "cat /run/greeted; stat -c %a /etc/signing.pem; command -v tree",
      ),
    ).toBe("moin\n600\n/usr/bin/tree\n");
    expect(await site.croft("secret list --stack home")).toMatch(/todo.key +from the program/);
    expect(await site.croft("! secret show todo.key --stack home")).toContain(
      "`datacentre({ secrets })`",
    );
  },
);

test("moving a release into a shared file changes nothing", long, async () => {
  site.edit({ include: ["stacks/shared.yaml", "stacks/apps.ts"], releases: undefined });
  await expectEmptyPreview();
});

test("a version is tried on staging, promoted, and rolled back", long, async () => {
  expect(await site.croft(`update git --stack staging --to ${newTag}`)).toContain(
    "stacks/staging.yaml overrides releases.git.image of stacks/shared.yaml.",
  );
  await up("staging");
  await expectEmptyPreview();
  expect(await giteaOn("mini")).toBe(newTag);

  write("stacks/shared.yaml", sharedYaml.replace(oldTag, newTag));
  const staging = parse(read("stacks/staging.yaml")) as object;
  write("stacks/staging.yaml", stringify({ ...staging, releases: undefined }));
  expect(await up()).toContain("backed up first");
  expect(await giteaOn("nuc")).toBe(newTag);

  expect(await site.croft("rollback git --stack home --yes")).toContain(
    "stacks/home.yaml overrides releases.git.image",
  );
  expect(await giteaOn("nuc")).toBe(oldTag);
  await expectEmptyPreview("staging");
  await site.machines.lab("fault", "crash", "mini");
});

test("the component's data are restored", long, async () => {
  await site.rows(["todo"], "kept");
  await site.croft("backup --release todo --stack home");
  await site.rows(["todo"], "too late");
  await site.croft("restore --release todo --stack home --yes");
  expect(await site.rows(["todo"])).toEqual({ todo: ["kept"] });
});

test(
  "the drift of its files is shown and repaired, and a secret one is not quoted",
  long,
  async () => {
    await site.machines.on(
      "nas",
      "echo evil >/etc/greeting; echo telltale >>/etc/signing.pem; systemctl restart greeter",
    );
    const shown = await pulumi("preview --diff --suppress-outputs");
    expect(shown).toMatch(/the machine has drifted/);
    expect(shown).toContain("evil");
    expect(shown).not.toMatch(/telltale|PRIVATE KEY/);
    await up();
    expect(await site.machines.on("nas", "cat /etc/greeting /run/greeted")).toBe("moin\nmoin\n");
  },
);

test(
  "a secret that is unknown in the preview is no upgrade, and a renamed resource keeps its file",
  long,
  async () => {
    write("index.ts", programOf("second", "welcome"));
    const shown = await pulumi("preview --diff --suppress-outputs");
    expect(shown).toMatch(/todo: .*todo restarts/);
    expect(shown).not.toMatch(/backed up first|git restarts/);
    await up();
    const key = await variableOn("nuc", "KEY");
    expect(await pulumi("stack output key")).toContain(key);
    expect(await site.machines.on("nas", "cat /etc/greeting")).toBe("moin\n");
  },
);

test(
  "a new workstation recovers the project with its includes, and has an empty preview",
  long,
  async () => {
    await site.newWorkstation();
    useLabsPulumi();
    const shown = await site.user.type(
      `npx croft recover me@${site.addressOf("nas")}:/srv/backups`,
      ...login,
      changes,
      ["Passphrase of the backups:", site.backupPassphrase],
      unlock,
      yesTo("Write them to"),
      ["'s password:", login[1]![1]],
      changes,
      yesTo("Remove them?"),
    );
    expect(shown).toMatch(
      /The verified backup of [^]*Installing the project's packages[^]*No changes/,
    );
    expect(read("components/notebook.ts")).toBe(component);
  },
);
