import { runsTypeScript } from "../../inventory/project";
import { quote } from "../../provider/shell-file";
import { projectRoot, type StackPaths } from "../paths";

/**
 * Variables that make plain `pulumi` work on a lab stack: its own home, state, configuration,
 * secrets, hosts and key. All files are below the stack's folder, so a lab never touches your own
 * stack of the same name.
 * @see https://www.pulumi.com/docs/iac/cli/environment-variables/
 */
export function labVariables(stack: string, paths: StackPaths): Record<string, string> {
  return {
    CROFT_OVERLAY: paths.overlay,
    CROFT_SSH_KEY: paths.sshKey,
    KUBECONFIG: paths.kubeconfig,
    PULUMI_HOME: paths.pulumiHome,
    PULUMI_BACKEND_URL: `file://${paths.state}`,
    PULUMI_CONFIG_PASSPHRASE_FILE: paths.passphrase,
    PULUMI_STACK: stack,
    // Creating a stack writes a salt into its configuration file, and the project's own is under
    // version control.
    PULUMI_OPTION_CONFIG_FILE: paths.config,
    // More than there are resources. Reads that the engine starts at the same time travel to each
    // host in one round trip; with fewer, there would be one round trip per batch. The provider
    // limits how much runs on a host at a time.
    PULUMI_PARALLEL: "4096",
    PULUMI_SKIP_UPDATE_CHECK: "true",
    // Without it, a missing plugin causes long retries against a site that a lab may not be able to
    // reach.
    PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true",
    // A language host that the lab has built does not read this option of the project; see
    // toolchain/language-host.ts.
    ...(runsTypeScript(projectRoot()) && { PULUMI_NODEJS_TYPESCRIPT: "true" }),
  };
}

/** Variables that would override ours. */
const OVERRIDING = ["PULUMI_CONFIG_PASSPHRASE", "PULUMI_ACCESS_TOKEN", "PULUMI_CREDENTIALS_PATH"];

/** Lines for a shell's `eval`. @param bin folder to put first on PATH */
export function renderExports(variables: Readonly<Record<string, string>>, bin: string): string {
  return [
    `unset ${OVERRIDING.join(" ")}`,
    // Does not add the folder again if the same shell evaluates this twice.
    `case ":$PATH:" in *:${quote(bin)}:*) ;; *) export PATH=${quote(bin)}:"$PATH" ;; esac`,
    ...Object.entries(variables).map(([name, value]) => `export ${name}=${quote(value)}`),
    "",
  ].join("\n");
}

/** The same variables, as an environment for child processes. */
export function processEnvironment(
  variables: Readonly<Record<string, string>>,
  bin: string,
  base: NodeJS.ProcessEnv,
): NodeJS.ProcessEnv {
  const kept = Object.entries(base).filter(([name]) => !OVERRIDING.includes(name));
  return { ...Object.fromEntries(kept), ...variables, PATH: `${bin}:${base["PATH"] ?? ""}` };
}
