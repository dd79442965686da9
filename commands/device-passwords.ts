import { missingMessage, names, type Passwords } from "../devices/passwords";
import { readStackSecret, type Workspace } from "./pulumi-cli";

/** From the environment, or else the stack's secrets, which are read once. */
export function passwordsOf(stack: string, workspace: Workspace): Passwords {
  const known = new Map<string, Promise<string>>();
  return (kind) => {
    const { secret, variable } = names[kind];
    const set = workspace.env[variable];
    if (set) return Promise.resolve(set);
    const reading =
      known.get(kind) ??
      readStackSecret(
        stack,
        secret,
        workspace,
        (reason) => `${missingMessage(secret, variable)} (${reason})`,
      );
    known.set(kind, reading);
    return reading;
  };
}
