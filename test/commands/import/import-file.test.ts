/** The command on a project's files, with Pulumi itself where the toolchain has it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { importCommand } from "#commands/import/command";
import { afterFile } from "../../support/cleanup";
import { stackDocument } from "../../support/stacks";
import { cachedTool } from "../../support/toolchain";
import { has } from "../../support/prerequisites";

const pulumi = cachedTool("pulumi");

function projectWith(fields: string) {
  const project = mkdtempSync(join(tmpdir(), "croft-import-"));
  afterFile(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, "stacks"));
  const files = {
    "Pulumi.yaml": "name: croft\nruntime: nodejs\n",
    "Pulumi.home.yaml": "config:\n  croft:inventory: stacks/home.yaml\n",
    "stacks/home.yaml": stringify(stackDocument("pi")),
    "shop.yml": `services: { app: { image: a:1, environment: { TOKEN: "-hush $$5\\n" }, ${fields} } }`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const env = {
    PATH: pulumi ? dirname(pulumi) : project,
    HOME: project,
    USER: "owner",
    PULUMI_HOME: join(project, "home"),
    PULUMI_BACKEND_URL: `file://${project}`,
    PULUMI_SKIP_UPDATE_CHECK: "true",
  };
  const said: string[] = [];
  const args = importCommand.parse([join(project, "shop.yml"), "--stack", "home"]);
  return {
    said,
    texts: () =>
      ["Pulumi.home.yaml", "stacks/home.yaml"].map((name) =>
        readFileSync(join(project, name), "utf8"),
      ),
    run: (typed = "right") =>
      importCommand.work(args, {
        project,
        env,
        say: (line) => said.push(line),
        askSecretly: async () => typed,
      }),
    engine: (...argv: string[]) =>
      execFileSync(pulumi!, argv, {
        cwd: project,
        env: { ...env, PULUMI_CONFIG_PASSPHRASE: "right" },
        encoding: "utf8",
      }),
  };
}

test("nothing is written if the inventory would be refused", async () => {
  const { run, texts } = projectWith("mem_limit: 8m");
  const before = texts();
  await expect(run()).rejects.toThrow(
    "would be refused; nothing was changed.\n  releases.shop.programs.app.memory: ",
  );
  expect(texts()).toEqual(before);
});

test.runIf(has("engine"))(
  "a password is encrypted as it is, or nothing is written",
  { timeout: 120_000 },
  async () => {
    const { run, texts, engine, said } = projectWith("");
    await expect(run()).rejects.toThrow('run "npx croft preview --stack home" first');
    engine("stack", "init", "home");
    const before = texts();
    await expect(run("wrong")).rejects.toThrow("incorrect passphrase");
    expect(texts()).toEqual(before);

    expect(await run()).toBe(true);
    expect(JSON.parse(engine("config", "get", "croft:shop.token", "--json"))).toEqual({
      value: "-hush $5\n",
      secret: true,
    });
    expect([...texts(), ...said].join()).not.toContain("hush");
    await expect(run()).rejects.toThrow("already has a release shop");
  },
);

test("--data takes a folder and a volume, and nothing of a file", () => {
  const parse = (line: string) => importCommand.parse(`${line} --stack home`.split(" "));
  expect(parse("--data old:/a wiki:/b --yes")).toEqual({
    stack: "home",
    from: "old:/a",
    to: "wiki:/b",
    yes: true,
  });
  expect(() => parse("--data old:/a")).toThrow("needs a folder and a volume");
  expect(() => parse("--data old:/a wiki:/b --release x")).toThrow(
    "--release is for a Compose file",
  );
});
