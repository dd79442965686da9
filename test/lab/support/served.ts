import { eventually, type LabSite } from "./site";

export const nodes = ["node1", "node2", "node3"];

/** Fetches the web app through the balancer, and then through every node, within a minute each. */
export async function served(site: LabSite): Promise<void> {
  await theWebApp(site, 60);
  // A node port leads to pods of all nodes in turn.
  const ask = `for i in 1 2 3 4 5 6; do curl -sf -m 3 -o /dev/null "http://$(hostname):30080/" || exit 0; done; echo yes`;
  for (const node of nodes)
    await eventually(`all pods of the web app by way of ${node}`, 60, async () =>
      (await site.on(node, ask)) === "" ? undefined : true,
    );
}

/** The web app's response, through the balancer. */
export async function theWebApp(site: LabSite, seconds: number): Promise<string> {
  const url = await site.output("page");
  return eventually("the web app", seconds, () => site.fetch(url));
}

/** The count in a response of the web app. */
export const visitsIn = (page: string): number => Number(/visit <b>(\d+)<\/b>/.exec(page)?.[1]);

/** All hosts lose power at once and get it back. */
export async function powerCut(site: LabSite): Promise<void> {
  const hosts = ["gate", ...nodes];
  await site.lab("fault", "crash", ...hosts);
  const url = await site.output("page");
  if ((await site.fetch(url)) !== undefined) throw new Error(`${url} is served without a host`);
  await site.lab("fault", "start", ...hosts);
}
