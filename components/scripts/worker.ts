/**
 * The child of main.ts: runs one script on one host, over the same SSH transport as all other
 * changes.
 */
import { loadSite } from "../../inventory/load";
import { inventoryOf, projectFolder } from "../../inventory/project";
import type { Host } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { onRemoval } from "../../provider/files/on-removal";
import type { Script } from "../../provider/kind";
import { NotOwnedError, Ownership } from "../../provider/ownership/ownership";
import { shellScripts } from "../../provider/shell-file";
import { HostSession } from "../../provider/ssh/host-session";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import { savedState } from "../../provider/stack-state";
import { sha256 } from "../../provider/text";
import { layers } from "../layers";
import type { ScriptEnvironment } from "./plan";
import { removalFile } from "./render";

const script = shellScripts(__dirname, "script.sh");

/** The host that the environment names, from the current inventory. @throws InventoryError */
function hostOf(env: ScriptEnvironment): Host | undefined {
  const { CROFT_OVERLAY: overlay, PULUMI_OPTION_CONFIG_FILE: settings } = process.env;
  const project = projectFolder(process.cwd());
  const inventory = inventoryOf(project, env.CROFT_STACK, settings || undefined);
  return loadSite(layers, {
    stack: env.CROFT_STACK,
    inventory,
    project,
    ...(overlay && { overlay }),
  }).hosts.find(({ name, hostKey }) => name === env.CROFT_HOST && hostKey === env.CROFT_HOST_KEY);
}

/** @throws NotOwnedError */
async function runOn(host: Host, work: Script, stack: string, isDeletion: boolean): Promise<void> {
  const pool = new Pool();
  const cancel = new AbortController();
  for (const event of ["SIGINT", "SIGTERM", "disconnect"])
    process.once(event, () => cancel.abort());
  // Otherwise the listener for the parent's end would keep this process alive.
  process.channel?.unref();
  const ownership = new Ownership(stack, () => savedState(stack));
  const session = new HostSession(pool, new Probes(pool), {
    waitForHost: true,
    admit: (reader, access) => ownership.admit(reader, access, isDeletion),
    signal: cancel.signal,
    progress: () => undefined,
  });
  try {
    await session.run(accessOf(host), work, { timeoutSeconds: onRemoval.timeoutSeconds });
  } finally {
    await pool.close();
  }
}

async function main(verb: string | undefined, env: ScriptEnvironment): Promise<void> {
  const { CROFT_SCRIPT: name, CROFT_CREATE: create, CROFT_UPDATE: update } = env;
  const host = hostOf(env);
  if (verb === "delete") {
    // Any other host undoes the script when its file is removed.
    if (host?.state !== "present") return;
    const removal = { text: script("delete_script"), vars: { path: removalFile(name) } };
    return runOn(host, removal, env.CROFT_STACK, true).catch((error: unknown) => {
      if (!(error instanceof NotOwnedError)) throw error;
    });
  }
  if (host === undefined)
    throw new Error(
      `${env.CROFT_HOST} is not in the inventory that Pulumi.${env.CROFT_STACK}.yaml names, or has another key there`,
    );
  const digest = sha256(JSON.stringify([create, update]));
  const application = { text: script("apply_script"), vars: { name, create, update, digest } };
  await runOn(host, application, env.CROFT_STACK, false);
}

main(process.argv[2], process.env as ScriptEnvironment).catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
});
