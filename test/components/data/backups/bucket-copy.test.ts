/** What `backups.copyTo` adds to a site. copy.test.ts runs the scripts. */
import { expect, test } from "vitest";
import { parseRestore } from "#commands/restore/command";
import { parseCopies } from "#commands/restore/copy";
import { kind } from "#components/data/backups/kinds/backup-bucket/kind";
import { planCopy } from "#components/data/backups/plan-copy";
import { access } from "#test/provider/support/world";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf, secretsOf } from "#test/support/datacentre";
import { record } from "#test/support/record";
import { recordingOf, siteOf, stackDocument } from "#test/support/stacks";

const copyTo = { endpoint: "https://s3.example.com", bucket: "vault", region: "north" };
const lab = (backups: object) => ({
  ...stackDocument("lab"),
  classes: {
    gate: { architecture: "amd64", roles: ["load-balancer", "monitoring"] },
    node: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] },
  },
  monitoring: {},
  backups,
});

test("the copy adds its own resources, a package, an alert, and a repository to each host's key", async () => {
  const inputsOf = async (more: object) => {
    const { resources } = await recordingOf(lab({ to: "node2:/srv/kept", ...more }));
    return new Map(
      resources.map((resource) => [
        `${resource.type.split(":").at(-1)} ${resource.name}`,
        resource,
      ]),
    );
  };
  const [without, withCopy] = [await inputsOf({}), await inputsOf({ copyTo })];
  const textOf = (all: typeof without, name: string) => JSON.stringify(all.get(name)?.inputs);
  const names = [...withCopy.keys()].sort();
  const having = (all: typeof without, text: string) =>
    names.filter((name) => textOf(all, name)?.includes(text));
  expect(names.filter((name) => !without.has(name))).toEqual([
    "BackupBucket bucket-node2",
    "BucketCopy bucket",
    "File bucket-node2",
    "Files bucket-node2",
    "Service bucket-node2",
  ]);
  for (const text of ["rclone", "BackupCopyOld", "_restored"])
    expect(having(without, text)).toEqual([]);
  expect(having(withCopy, '"rclone"')).toEqual(["Packages node2"]);
  expect(having(withCopy, "BackupCopyOld")).toHaveLength(1);
  expect(textOf(withCopy, "AuthorizedKey backups-gate")).toContain(
    "borg serve --restrict-to-repository /srv/kept/gate --restrict-to-repository /srv/kept/_restored/gate",
  );
  expect(having(withCopy, "value of bucket")).toEqual(["BackupBucket bucket-node2"]);
  const { inputs, secrets } = withCopy.get("BackupBucket bucket-node2")!;
  expect([...secrets].sort()).toEqual(["keyId", "secretKey"]);
  expect(inputs["bucket"]).toEqual({
    endpoint: copyTo.endpoint,
    region: "north",
    path: "vault/lab",
  });
});

// Broken by: the first host that is present. The run could not remove the timer from the other one.
test("on the shared filesystem, the same host copies whichever is offline", () => {
  const document = lab({ to: "/srv/home/kept", copyTo });
  document.hosts["node1"]!["state"] = "offline";
  expect(planCopy(siteOf(document))?.host.name).toBe("node1");
});

test("without the bucket's keys, nothing is changed", async () => {
  const site = siteOf(lab({ to: "gate:/srv/kept", copyTo }));
  const args = {
    site,
    artifacts: everyArtifact(site),
    secrets: secretsOf({ backupPassphrase: "horse" }),
  };
  await expect(record(() => datacentreOf("lab", args).outputs)).rejects.toThrow(
    /backups.copyTo: needs the bucket's keys; run `npx croft secret set bucketKeyId`.*\n.* bucketSecretKey`/,
  );
});

test.each(["", "two\nlines", "pasted "])("%j is no key", (secretKey) => {
  const bucket = { endpoint: copyTo.endpoint, region: "", path: "vault/lab" };
  const faults = kind.check!({ access, bucket, keyId: "id", secretKey });
  expect(faults.map(({ property }) => property)).toEqual(["secretKey"]);
});

// Broken by: downloading the whole folder. Borg would take commit 11, which lacks the segment 10.
test("the segments of an interrupted upload belong to no copy", () => {
  const files = [
    "README;1",
    "config;2",
    "copies/2026-12-01T06.00.00Z-9;0",
    "data/0/9;4",
    "data/0/11;8",
  ];
  const listing = files.map((file) => `nas/2026-11-01-0a/${file}\n`).join("");
  expect(parseCopies(`_state/state@2026.tar;16\n${listing}gw/2026-11-01-0b/data/0/1;32\n`)).toEqual(
    [
      {
        host: "nas",
        series: "nas/2026-11-01-0a",
        time: "2026-12-01 06:00:00",
        name: "nas_2026-11-01-0a_9",
        files: ["README", "config", "data/0/9"],
        bytes: 7,
      },
    ],
  );
});

test("a download restores nothing", () => {
  expect(() => parseRestore(["--stack", "home", "--fetch-copy", "--release", "wiki"])).toThrow(
    "--fetch-copy only downloads the copy; leave out --release",
  );
});
