/** A release that keeps asking the cluster's DNS from one node. */
import { expect } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import type { RecoverySite } from "./recovery";

/** Without a second attempt, each query that gets no answer is a failure. */
const program = `import signal, socket, sys, time
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
while True:
    try: print("resolved", socket.gethostbyname("kubernetes.default.svc.cluster.local."), flush=True)
    except OSError as error: print("failed", error, flush=True)
    time.sleep(0.5)`;

export const lookupsOn = (host: string) => ({
  [`releases.lookups-${host}`]: {
    image: applicationRecipes.python.image,
    command: ["python3", "-c", program],
    environment: { RES_OPTIONS: "attempts:1 timeout:5" },
    user: 1000,
    memory: "32Mi",
    host,
  },
});

export async function expectResolvedSince(site: RecoverySite, host: string, since: Date) {
  const release = `lookups-${host}`;
  const log = await site.kubectl(
    `-n ${release} logs deployment/${release} --timestamps --since-time ${since.toISOString()}`,
  );
  const lines = log.trim().split("\n");
  expect(lines.filter((line) => !line.includes(" resolved "))).toEqual([]);
  // The same container has run all the time.
  expect(Date.parse(lines[0]!.split(" ")[0]!) - since.getTime()).toBeLessThan(10_000);
}
