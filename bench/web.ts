import { readFileSync, writeFileSync } from "node:fs";
import { parseDocument } from "yaml";
import { eventually, LabSite } from "../test/lab/support/site";
import { machine, reportFigures, say } from "./figures";
import { renderWeb } from "./web-report";

const inventory = "stacks/lab.yaml";
const hostname = "visits.lab.internal";
const gate = "10.77.0.10";
const virtualIp = "10.77.0.5";
const nodes = ["node1", "node2", "node3"];
const rounds = 6;
const moves = 2;

/**
 * `npm run bench -- web`: the latency that the ingress adds, and the outage when the virtual IP moves. The lab must be up.
 */
export async function web(): Promise<void> {
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  try {
    const document = parseDocument(before);
    document.set("web", { domain: "lab.internal", certificates: "own" });
    document.setIn(["kubernetes", "address"], virtualIp);
    document.deleteIn(["releases", "visits", "expose"]);
    document.setIn(["releases", "visits", "page"], { name: "visits", service: "visits", port: 80 });
    writeFileSync(inventory, document.toString());
    await site.up();

    const slice = "kubectl -n visits get endpointslice -l kubernetes.io/service-name=visits";
    const target = "{.items[0].endpoints[0].addresses[0]}:{.items[0].ports[0].port}";
    const pod = `http://${await site.on("workstation", `${slice} -o 'jsonpath=${target}'`)}/`;
    const page = `-k --resolve ${hostname}:443:${gate} https://${hostname}/`;
    const answers: Record<"page" | "pod", number[]> = { page: [], pod: [] };
    for (let round = 1; round <= rounds; round++) {
      answers.page.push(...(await milliseconds(site, page)));
      answers.pod.push(...(await milliseconds(site, pod)));
    }
    const memory = Number(await site.on("node1", "ps -C traefik -o rss= | head -n 1")) / 1024;

    const gaps: number[] = [];
    for (let move = 1; move <= moves; move++) {
      gaps.push(await gapOfMove(site));
      say(`the virtual IP moved: ${gaps.at(-1)!.toFixed(1)} s without an answer`);
    }
    reportFigures("Web apps", renderWeb(machine(), { ...answers, memory, gaps }));
  } finally {
    writeFileSync(inventory, before);
    await site.up();
  }
}

/** Each of 50 requests from a host of the lab. The one before them opens the connection. */
async function milliseconds(site: LabSite, curlArgs: string): Promise<number[]> {
  const curl = `curl -sS -o /dev/null -w '%{time_total}\\n' ${curlArgs}`;
  const output = await site.on("node2", `${curl}'?[0-50]'`);
  return output
    .trim()
    .split("\n")
    .slice(1)
    .map((seconds) => Number(seconds) * 1000);
}

/**
 * Crashes the host with the virtual IP. The probe requests a URL that does not exist: a web app that writes to Ceph would
 * also wait for the storage of the lost host.
 * @returns seconds until Traefik responds there again
 */
async function gapOfMove(site: LabSite): Promise<number> {
  // The host with the virtual IP accepts connections at once, but may be too busy to respond as fast.
  const curl = `curl -sk --connect-timeout 1 --max-time 5 -o /dev/null https://${virtualIp}/`;
  const answers = async () => (await site.run("sh", ["-c", curl])).code === 0 || undefined;
  await eventually("Traefik at the virtual IP", 300, answers);
  const has = `ip -o addr show to ${virtualIp} | grep -c . || true`;
  const found = await Promise.all(nodes.map((node) => site.on(node, has)));
  const active = nodes.find((_, n) => found[n]?.trim() === "1")!;
  await site.lab("fault", "crash", active);
  const since = performance.now();
  try {
    await eventually("Traefik after the move", 120, answers);
    return (performance.now() - since) / 1000;
  } finally {
    await site.lab("fault", "start", active);
    await site.quiet(600);
  }
}
