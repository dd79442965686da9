import { command } from "../../inventory/suggest";
import type { Command, CommandInput } from "./command";
import { raiseHosts } from "./hosts";

/**
 * From nothing to a converged site. Another run repairs what is missing and changes nothing else.
 */
export const up: Command = {
  usage: "up",
  summary: "create the hosts and converge the stack on them (the default)",
  async run(input) {
    const { progress } = input;
    const { twin, engine, differences } = await raiseHosts(input);
    progress("engine: pulumi up");
    const code = await engine.up();
    const outputs = await engine.writeKubeconfig();
    if (code !== 0) {
      progress(
        `engine: pulumi up failed with exit code ${code}; what it has done is kept, so run this again to continue`,
      );
      return code;
    }
    await twin.removeStrays(await engine.resourceNames(), progress);
    progress("done");
    process.stdout.write(closing(input, outputs, differences));
    return 0;
  },
};

/** What the twin does not show, and what to try next. */
function closing(
  { stack }: CommandInput,
  outputs: Readonly<Record<string, unknown>>,
  differences: readonly string[],
): string {
  const option = stack === "lab" ? "" : ` --stack ${stack}`;
  const { page } = outputs;
  return [
    "",
    ...(differences.length > 0
      ? ["The twin differs from the inventory:", ...differences.map((line) => `  ${line}`), ""]
      : []),
    `Stack ${stack} is up. Things to try:`,
    `  eval "$(${command("lab", `env${option}`)})"    # makes pulumi and kubectl in this shell use the lab`,
    "  pulumi preview    # no changes: every host was read and is as declared",
    ...(outputs["kubeconfig"] === undefined ? [] : ["  kubectl get nodes -o wide"]),
    ...(typeof page === "string" ? [`  curl ${page}`] : []),
    `  ${command("lab", `shell HOST${option}`)}    # log in and break something, then run the preview again`,
    `  ${command("lab", `fault crash HOST${option}`)}    # simulate a power failure; "fault start HOST" starts it again`,
    `  ${command("lab", `down${option}`)}    # remove everything but the cache`,
    "",
  ].join("\n");
}
