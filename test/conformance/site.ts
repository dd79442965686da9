import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Progress } from "../../lab/progress";
import { conformanceVersion } from "../../lab/toolchain/go-recipe";
import { run } from "../../lab/twin/run";
import { inventoryOf, kubernetes } from "../lab/support/own-site";
import { CheckoutCopy } from "../run/suite/checkout-copy";
import { scratchFolder } from "../run/suite/lane";

const stack = "conformance";

const inventory = inventoryOf(
  stack,
  { plane: ["control-plane"], worker1: ["worker"], worker2: ["worker"] },
  { kubernetes: { ...kubernetes, version: `v${conformanceVersion}` } },
);

/**
 * Creates a new site in a copy of the checkout, and removes it afterwards. Tests that were
 * interrupted may have left webhooks and taints, so an earlier site is removed first. The suite
 * removes it too, since it is in the folder of the suite's first lane.
 * @param use gets the path of a kubeconfig
 */
export async function withSite(
  progress: Progress,
  use: (kubeconfig: string) => Promise<void>,
): Promise<void> {
  const { folder } = new CheckoutCopy(".", join(scratchFolder, "a", stack));
  writeFileSync(join(folder, "stacks", `${stack}.yaml`), inventory);
  const lab = (command: string) => `node dist/lab/main.js ${command} --stack ${stack}`;
  const shell = (text: string) => run("bash", ["-c", text], { cwd: folder, timeoutSeconds: 7200 });
  await shell(lab("down"));
  try {
    progress(`creating a hardened site with two workers in ${folder}`);
    await shell(lab("up"));
    const output = "pulumi stack output kubeconfig --show-secrets";
    await shell(`eval "$(${lab("env")})" && umask 077 && ${output} >kubeconfig`);
    await use(join(folder, "kubeconfig"));
  } finally {
    progress("removing the site");
    await shell(lab("down"));
    rmSync(folder, { recursive: true });
  }
}
