/**
 * A virtual machine with Debian's own kernel works in the lab's cluster. Expects a converged lab (`npm run lab`). Not proved
 * here: a control plane or an OSD on this kernel.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventually } from "../lab/support/site";
import { Guest } from "./support/guest";

let guest: Guest;

beforeAll(async () => {
  guest = await Guest.start("amd64");
});

afterAll(async () => {
  await guest?.site.run("kubectl", ["delete", "pod", "guest", "--ignore-not-found"]);
  await guest?.remove();
});

const kubectl = (words: string) => guest.site.on("workstation", `kubectl ${words}`);

/** The number of this visit, as the machine's pod tells it to another node. It counts on the CephFS. */
function visit(): Promise<number> {
  return eventually("the page of the machine's pod", 1200, async () => {
    const address = await kubectl("get pod guest -o jsonpath={.status.podIP}");
    const fetch =
      address === "" ? "sleep 10" : `curl -sf -m 30 http://${address}:8080/ || sleep 10`;
    const [, number] = /visit <b>(\d+)</.exec(await guest.site.on("node1", fetch)) ?? [];
    return number === undefined ? undefined : Number(number);
  });
}

test("it joins as a worker, and its pod answers through the pods' network", async () => {
  guest.declare({ roles: ["worker"] });
  await guest.up();
  const released = await kubectl(
    "-n visits get deployment visits -o jsonpath={.spec.template.spec}",
  );
  // Its node may be away for longer than Kubernetes waits.
  const tolerations = [{ operator: "Exists" }];
  const spec = { ...(JSON.parse(released) as object), nodeName: guest.name, tolerations };
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "guest" }, spec };
  await kubectl(`create -f - <<'END'\n${JSON.stringify(pod)}\nEND`);
  expect(await visit()).toBeGreaterThan(0);
  expect(await guest.machine.sh("findmnt -no FSTYPE /srv/home")).toBe("ceph");
});

test("after a restart, the pod counts on and the preview is empty", async () => {
  const before = await visit();
  await guest.machine.reboot();
  expect(await visit()).toBeGreaterThan(before);
  await guest.site.quiet(900);
});
