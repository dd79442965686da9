/**
 * `destroy` removes the site. Packages stay installed, as their kind says, but do not run. Of
 * Croft's own folders, only apt's lock file, the guard's script and the digests of generated
 * secrets stay.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { shellRelease } from "../support/data-site";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const original = readFileSync(inventory, "utf8");
const nodes = ["node1", "node2", "node3"];
const digests = "/var/lib/croft/generated";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  const document = parseDocument(original);
  document.setIn(["releases", "diary"], {
    ...shellRelease("touch /data/entry"),
    secrets: { key: "generated" },
    environment: { KEY: "$(secret:key)" },
  });
  writeFileSync(inventory, String(document));
  await site.lab("hosts");
  await site.up();
});
afterAll(() => writeFileSync(inventory, original));

/** One command for each thing that must be gone; each prints what is left of it. */
const leftovers = `
ls -d /etc/kubernetes /var/lib/etcd /var/lib/kubelet /var/lib/ceph /etc/ceph /etc/wireguard/wg0* /etc/cni/net.d/*.conf* \\
  /etc/haproxy/croft /etc/sysctl.d/*90-croft.conf /etc/modules-load.d/90-croft.conf /usr/local/bin/kube* /etc/croft/mesh 2>/dev/null
find /etc/croft /usr/local/lib/croft /var/lib/croft ! -type d ! -name apt.lock ! -path '/var/lib/croft/guard/*' \\
  ! -path '${digests}/*' 2>/dev/null
ip route show root 10.66.0.0/24
ip -br link | grep -E '^(wg|flannel|cni)' 
systemctl list-units --state=running --plain --no-legend | grep -E 'ceph|kubelet|containerd|wg-quick|haproxy'
findmnt -rno TARGET | grep -E '^/srv/home|/var/lib/kubelet'
true
`;

/** What a plain preview says with a `secretSeed` that the site never had. */
async function previewWithAnotherSeed() {
  const setSeed = async (seed: string) => {
    const set = await site.run("pulumi", ["config", "set", "--secret", "croft:secretSeed", seed]);
    expect(set.code, set.stderr).toBe(0);
  };
  const seed = await site.run("pulumi", ["config", "get", "croft:secretSeed"]);
  await setSeed("another-secretSeed");
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  await setSeed(seed.stdout.trim());
  return { code, shown: stdout + stderr };
}

test("another seed is refused while the CephFS has the data", async () => {
  const { shown } = await previewWithAnotherSeed();
  expect(shown).toContain("the data of diary were made with another secretSeed");
});

test("destroy leaves clean hosts", async () => {
  const done = await site.run("pulumi", ["destroy", "--yes", "--non-interactive"], 900);
  expect(`${done.stdout}${done.stderr}`).toContain("deleted");
  expect(done.code).toBe(0);
  for (const host of ["gate", ...nodes]) {
    expect(`${host}: ${await site.on(host, leftovers)}`).toBe(`${host}: `);
  }
});

test("the workers keep the digest of a generated secret, for the volumes that outlive a site", async () => {
  for (const host of nodes)
    expect(await site.on(host, `cat ${digests}/diary.key`)).toMatch(/^[0-9a-f]{64}\n$/);
});

test("a new site takes another seed, since the data are gone with Ceph", async () => {
  const { code, shown } = await previewWithAnotherSeed();
  expect(code, shown).toBe(0);
});

test("the disks are empty again, so the next site can use them", async () => {
  for (const host of nodes) {
    const disk = `/dev/disk/by-id/croft-${host}-disk0`;
    expect(await site.on(host, `head -c 22 ${disk} | tr -d '\\0'`)).toBe("");
  }
});
