import { passwordSetting } from "../components/addons/registries/schema";
import { readStackSecret, type Workspace } from "./pulumi-cli";
import type { Login, Logins } from "../artifacts/registry";
import { inventoriesOf } from "../artifacts/stated";

/**
 * The logins of the `registries` in the project's inventories. A password is read when a registry
 * first asks for it, from the first stack that has it, so that locking public images needs neither
 * Pulumi nor a passphrase.
 */
export function loginsOfStacks(workspace: Workspace): Logins {
  const read = async (host: string): Promise<Login | undefined> => {
    const key = `croft:${passwordSetting(host)}`;
    let failure: Error | undefined;
    for (const { stack, inventory } of inventoriesOf(workspace.project)) {
      const { registries } = (inventory ?? {}) as {
        registries?: Record<string, { username?: unknown } | null> | null;
      };
      const username = registries?.[host]?.username;
      if (typeof username !== "string") continue;
      const ifMissing = (reason: string) =>
        `the password of ${host} cannot be read (${reason}); set it with "npx croft secret set ${key} --stack ${stack}"`;
      try {
        return { username, password: await readStackSecret(stack, key, workspace, ifMissing) };
      } catch (error) {
        failure ??= error as Error;
      }
    }
    if (failure !== undefined) throw failure;
    return undefined;
  };
  const known = new Map<string, Promise<Login | undefined>>();
  return (host) => {
    if (!known.has(host)) known.set(host, read(host));
    return known.get(host)!;
  };
}
