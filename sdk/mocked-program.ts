/**
 * The process of `runProgram`, since Pulumi's mocks and a program's modules serve only one stack.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { RunError, runtime } from "@pulumi/pulumi";
import { passphraseSetting } from "../components/data/backups/plan";
import { grafanaPasswordSetting } from "../components/addons/monitoring/plan";
import { secretSettings, seedSetting } from "../components/releases/secrets/secrets";
import { upsPasswordSetting } from "../components/addons/ups/schema";
import { declaredInventory } from "../inventory/include/files";
import { typeScriptLoader } from "../inventory/include/typescript";
import { configText, isEncrypted, settingsOf, writtenConfigOf } from "../inventory/project";
import { valueAt } from "../inventory/source";
import { siteOfProgram } from "../program/stack";
import type { Declared, DeclaredResource } from "./testing";
import { viewOf } from "./view";

const madeUp = "made-up-secret";

/** Those that `npx croft up` generates, and that a new stack therefore lacks. */
const generated = [passphraseSetting, seedSetting, grafanaPasswordSetting, upsPasswordSetting];

function givenSecrets(project: string, stack: string): string[] {
  const releases = (valueAt(declaredInventory(project, stack), ["releases"]) ?? {}) as Record<
    string,
    object
  >;
  return [
    ...secretSettings(
      Object.entries(releases).map(([name, release]) => ({ ...release, name })),
    ).values(),
  ];
}

async function run(project: string, stack: string): Promise<Declared> {
  const resources: DeclaredResource[] = [];
  const mocks: runtime.Mocks = {
    newResource({ type, name, inputs }) {
      resources.push({ type, name, inputs: inputs as DeclaredResource["inputs"] });
      return { id: name, state: inputs as object };
    },
    call: ({ inputs }) => inputs as object,
  };
  // As a preview, so that the mocks need not make up keys and certificates.
  await runtime.setMocks(mocks, settingsOf(project).name, stack, true);
  const written = writtenConfigOf(project, stack).map(
    ([key, value]) => [key, isEncrypted(value) ? madeUp : configText(value)] as const,
  );
  const unset = [...generated, ...givenSecrets(project, stack)];
  runtime.setAllConfig(
    Object.fromEntries([...unset.map((name) => [`croft:${name}`, madeUp] as const), ...written]),
  );

  const program = ["index.js", "index.ts"].map((name) => join(project, name)).find(existsSync);
  if (program === undefined)
    throw new RunError(`${project} has no index.ts; run the test in the project's folder`);
  const exported = typeScriptLoader(project)(program);
  // Pulumi calls a program that exports a function.
  if (typeof exported === "function") await (exported as () => unknown)();
  await runtime.disconnect();
  const site = siteOfProgram();
  if (site === undefined) throw new RunError("it declares no site; call `datacentre()` in it");
  return { resources, ...viewOf(site, resources) };
}

run(process.cwd(), process.argv[2]!).then(
  (declared) => process.send!(declared, () => process.disconnect()),
  (error: unknown) => {
    const text = RunError.isInstance(error) ? error.message : inspect(error);
    process.stderr.write(`${text}\n`, () => process.exit(1));
  },
);
