/**
 * The other events of docs/recovery, beginning with one machine whose backups are on a USB disk.
 * Each test continues where the one before has ended. Not proved here: a real disk, for which a
 * folder is copied, and a provider's S3 server.
 */
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { stderrProgress } from "#lab/progress";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { twinNetwork } from "#lab/twin/plan";
import { quote } from "#provider/shell-file";
import { writeFiles } from "../../support/contexts";
import { ensureS3Server, S3Server } from "../../support/s3-server";
import {
  changes,
  confirmUpdate,
  each,
  login,
  notes,
  passphrase,
  preparation,
  RecoverySite,
  sudo,
  unlock,
  yesTo,
} from "../support/recovery";

const stack = "usb";
const site = new RecoverySite(stack, ["nuc", "b", "c", "pi", "e", "f", "g"]);
const { addressOf } = site;
const long = { timeout: 3_600_000 };
let server: S3Server | undefined;
beforeAll(() => site.create());
afterAll(async () => {
  await server?.stop();
  await site.remove();
});

const { image, command } = notes("1Gi");
const [metadata, labels] = [{ name: "shop" }, { app: "shop" }];
const pod = {
  containers: [
    { name: "shop", image, command, volumeMounts: [{ name: "data", mountPath: "/data" }] },
  ],
  volumes: [{ name: "data", persistentVolumeClaim: { claimName: "shop" } }],
};
const shop = [
  {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata,
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  },
  {
    apiVersion: "v1",
    kind: "Service",
    metadata,
    spec: { selector: labels, ports: [{ port: 8080 }] },
  },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  },
];
const chart = {
  "Chart.yaml": "{ apiVersion: v2, name: shop, version: 1.0.0 }",
  "templates/all.yaml": shop
    .map((object) => stringify(object, { aliasDuplicateObjects: false }))
    .join("---\n"),
  "templates/secret.yaml": `apiVersion: v1
kind: Secret
metadata: { name: shop }
data:
  password: {{ dig "data" "password" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" .Release.Namespace "shop") }}`,
  "crds/carts.yaml": `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: carts.example.org }
spec:
  group: example.org
  scope: Namespaced
  names: { kind: Cart, plural: carts }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`,
};
const generatedPassword = () =>
  site.kubectl("-n shop get secret shop -o jsonpath={.data.password}");
const all = ["wiki", "papers", "shop"];
const typeBackups = () => ["Passphrase of the backups:", site.backupPassphrase] as const;

test("one machine backs up to its USB disk", long, async () => {
  await site.user.type(
    `npx croft init home me@${addressOf("nuc")} --backups nuc:/mnt/usb/backups --alerts none --domain none`,
    ...preparation,
  );
  writeFiles(site.user.path("datacentre/shop"), chart);
  site.edit({
    // The claim is the provisioner's, as on older sites. storage/chart-volumes replaces a host with
    // local ones.
    "volumes.localCharts": false,
    releases: {
      wiki: notes("1Gi"),
      papers: notes("/srv/papers", { host: "nuc" }),
      shop: { chart: "shop", namespace: "shop" },
    },
    "backups.releases": { papers: { volumes: { "/srv/papers": "stopped" } } },
  });
  await site.firstUp();
  await site.rows(all, "one");
  await site.start("nuc");
});

test(
  "on an intact site, `recover` survives wrong passphrases, and ends with an empty preview",
  long,
  async () => {
    await site.newWorkstation();
    const wrong = [unlock[0], "wrong"] as const;
    const line = `npx croft recover me@${addressOf("nuc")}:/mnt/usb/backups`;
    expect(
      await site.user.type(`! ${line}`, ...login, changes, [
        "Passphrase of the backups:",
        passphrase,
      ]),
    ).toContain("the passphrase is wrong");
    expect(
      await site.user.type(
        `! ${line}`,
        login[0]!,
        typeBackups(),
        wrong,
        wrong,
        yesTo("Run this unverified project?"),
        wrong,
      ),
    ).toContain("not the passphrase of the stack");
    await site.killAt(/Installing the project's packages/, line);
    expect(await site.user.type(line, unlock, yesTo("Remove them?"))).toMatch(
      /No changes. Resources: \d+ unchanged/,
    );
  },
);

test("the machine is reinstalled, and the replacement is killed in each phase", long, async () => {
  const [from, to] = await Promise.all(
    ["nuc", "b"].map(async (name) => (await site.machines.loginTo(name)).map(quote).join(" ")),
  );
  execFileSync("sh", ["-c", `ssh ${from} tar -C /mnt -c usb | ssh ${to} tar -C /mnt -x`]);
  const password = await generatedPassword();
  await site.machines.lab("fault", "crash", "nuc");
  // To Croft, a bare machine at the same address is a reinstalled one.
  await site.machines.on("b", `ip address add ${addressOf("nuc")}/24 dev eth0`);
  await site.machines.on("workstation", `ip neighbour flush to ${addressOf("nuc")}`);
  await site.newWorkstation();
  await site.user.type(
    `npx croft recover me@${addressOf("nuc")}:/mnt/usb/backups`,
    ...preparation,
    typeBackups(),
    unlock,
    yesTo("Write them to"),
  );
  await site.user.type(`ssh-keyscan ${addressOf("nuc")} >>~/.ssh/known_hosts`);
  const line = `npx croft host replace nuc me@${addressOf("nuc")} --yes`;
  await site.killAt(/Written: /, line);
  await site.killAt(/^\+ host \S+: bring up /m, line);
  await site.user.type("pulumi cancel --yes");
  await site.killAt(/Restoring shop[^]*Unpacking/, line);
  expect(await site.user.type("! npx croft up --yes", unlock)).toContain(
    "its data are not back yet",
  );
  await expect(site.user.type("npx croft backup --release papers")).rejects.toThrow(
    "not installed in the cluster",
  );
  await site.killAt(/Starting the releases[^]*: install the Helm release /, line);
  await site.user.type(`pulumi cancel --yes; ${line}`, unlock);
  site.controlPlane = "b";
  expect(await generatedPassword()).toBe(password);
  expect(await site.rows(all)).toEqual(each(all, "one"));
  await site.expectEmptyPreview();
});

test("a machine that still runs is replaced, and no write is lost", long, async () => {
  await site.rows(all, "two");
  const password = await generatedPassword();
  const address = await site.kubectl("-n wiki get service wiki -o jsonpath={.spec.clusterIP}");
  const writer = `for n in $(seq 2000); do curl -sf --noproxy '*' -m 5 -o /dev/null -d $n http://${address}:8080/ || exit; echo $n >>/root/written; sleep 0.5; done`;
  await site.machines.on("b", `setsid sh -c ${quote(writer)} </dev/null >/dev/null 2>&1 &`);
  await site.user.type(
    `npx croft host replace nuc me@${addressOf("c")}`,
    unlock,
    ...preparation,
    yesTo("Replace nuc?"),
  );
  site.controlPlane = "c";
  expect(await generatedPassword()).toBe(password);
  const written = (await site.machines.on("b", "cat /root/written")).trim().split("\n");
  expect(await site.rows(all)).toEqual({
    ...each(all, "one", "two"),
    wiki: expect.arrayContaining(["one", "two", ...written]),
  });
  await site.machines.on(
    "b",
    "! systemctl is-active kubelet wg-quick@wg0 croft-backup.timer && ! systemctl is-enabled kubelet",
  );
  expect(await site.user.type("npx croft backup --release wiki; npx croft restore")).toContain(
    "release wiki: 2 backups",
  );
  await site.expectEmptyPreview();
});

test("a second machine is added", long, async () => {
  // The claim of a chart would need NFS.
  site.edit({
    releases: { wiki: notes("1Gi"), papers: notes("/srv/papers", { host: "nuc" }) },
    "volumes.erase": ["shop/shop"],
  });
  await site.user.type("npx croft up --yes", unlock);
  await expect
    .poll(() => site.machines.on("c", "find /srv/croft/volumes -name db"), {
      timeout: 180_000,
      interval: 3000,
    })
    .toBe("");
  site.edit({ "volumes.erase": [] });
  await site.user.type(
    `npx croft host add me@${addressOf("pi")}`,
    ...preparation,
    yesTo("Add this to the inventory?"),
    unlock,
    confirmUpdate,
  );
  expect(await site.kubectl("get node pi")).toContain(" Ready ");
});

test(
  "a worker is replaced in a running cluster, with a shrunk backup, existing data, and an upgrade since the backup",
  long,
  async () => {
    await ensureS3Server();
    await ensureWorkstation(stderrProgress(), [
      ["borg", "borgbackup"],
      ["rclone", "rclone"],
    ]);
    server = await S3Server.start(twinNetwork(stack).gateway);
    site.edit({
      "releases.scans": notes("/srv/scans", { host: "pi" }),
      "backups.releases.scans": { volumes: { "/srv/scans": "stopped" } },
      "backups.copyTo": { endpoint: server.endpoint, bucket: S3Server.bucket },
    });
    await site.user.type(`export PULUMI_CONFIG_PASSPHRASE=${quote(passphrase)}
    echo ${S3Server.keys.keyId} | npx croft secret set bucketKeyId; echo ${quote(S3Server.keys.secretKey)} | npx croft secret set bucketSecretKey
    npx croft up --yes`);
    for (const [row, step] of [
      ["whole", "head -c 4M /dev/urandom >"],
      ["shrunk", "rm "],
    ]) {
      await site.rows(["scans"], row);
      await site.machines.on("pi", `${step}/srv/scans/large`);
      await site.user.type("npx croft backup --release scans");
    }
    site.edit({
      "releases.scans.image": applicationRecipes.guestbook.image,
      "releases.scans.entrypoint": ["env"],
      "releases.scans.allow": ["upgrade-without-backup"],
    });
    await site.up();
    site.edit({ "releases.scans.allow": undefined });
    await site.machines.lab("fault", "crash", "pi");
    await site.machines.on("e", "mkdir /srv/scans; echo mine >/srv/scans/stray");
    await site.user.type(
      `npx croft host replace pi me@${addressOf("e")}`,
      unlock,
      ...preparation,
      ["Start scans on these data?", "no"],
      ["Use the newest one?", "no"],
      yesTo("Replace pi?"),
    );
    expect(await site.rows(["scans", "papers"])).toEqual({
      scans: ["whole"],
      papers: ["one", "two"],
    });
    expect(await site.kubectl("-n scans get deployments,configmaps -o wide")).toMatch(
      /^(?![^]*(guestbook|upgrade))[^]*python:/,
    );
    await site.machines.on(
      "e",
      "cd /srv/scans; test -s large && grep mine .croft-restore/*/stray && ! grep -r 'started empty' /var/log/pods",
    );
    await site.expectEmptyPreview();
  },
);

test(
  "the whole site comes back from the bucket, although its new repositories are copied there meanwhile",
  long,
  async () => {
    const services = ["wiki", "papers", "scans"];
    const before = await site.rows(services, "before the fire");
    await site.start("c");
    await site.start("c", "croft-backup-copy");
    await site.machines.lab("fault", "crash", "c", "e");
    await site.newWorkstation();
    await site.user.type(
      `npx croft recover ${server!.endpoint}/${S3Server.bucket}/home`,
      ["Key ID", S3Server.keys.keyId],
      ["Secret key", S3Server.keys.secretKey],
      typeBackups(),
      unlock,
      yesTo("Write them to"),
    );
    const line = `npx croft host replace nuc me@${addressOf("f")} pi me@${addressOf("g")}`;
    // The download fails.
    await site.machines.on(
      "f",
      "mkdir -p /mnt/usb/backups/_restored; mount -t tmpfs -o ro none /mnt/usb/backups/_restored",
    );
    await site.user.type(
      `! ${line}`,
      unlock,
      ...login,
      ...login,
      changes,
      sudo,
      sudo,
      yesTo("Go on with empty repositories?"),
      yesTo("Replace nuc and pi?"),
    );
    await site.machines.on("f", "umount /mnt/usb/backups/_restored");
    // The night that follows. The backups of the releases fail, since none is installed.
    for (const machine of ["f", "g"])
      await site.machines.on(machine, "systemctl start croft-backup || :");
    await site.start("f", "croft-backup-copy");
    await site.user.type(line, unlock, yesTo("Restore these?"));
    site.controlPlane = "f";
    expect(await site.rows(services)).toEqual(before);
    await site.expectEmptyPreview();
  },
);
