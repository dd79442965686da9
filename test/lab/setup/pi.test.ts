/**
 * The example `pi`, unedited and with plain `pulumi`. Each test continues where the one before has
 * ended. Not proved here: arm64 and NFS, and without the internet Drupal and Grafana.
 */
import { afterAll, expect, test } from "vitest";
import { quote } from "#provider/shell-file";
import { ExampleSite } from "../support/example-site";

const example = new ExampleSite("pi");
const long = { timeout: 3_600_000 };
const patiently = { timeout: 180_000, interval: 3000 };
afterAll(() => example.remove());

const kubectl = (args: string) => example.site.on("workstation", `kubectl -n drupal ${args}`);
const inContainer = (name: string, text: string) =>
  kubectl(`exec -q deployment/${name} -- sh -ec ${quote(text)}`);
const sql = (text: string) =>
  inContainer(
    "db",
    `MYSQL_PWD=$MARIADB_PASSWORD mariadb -N -h db -u drupal drupal -e ${quote(text)}`,
  );
const upload = "/opt/drupal/web/sites/default/files/upload";

test("it comes up, and says what its twin lacks", long, async () => {
  expect(await example.raise()).toContain("nfs.host");
  expect(await kubectl("get nodes -o name")).toBe("node/pi1\nnode/pi2\nnode/pi3\nnode/pi4\n");
});

test("each worker serves Drupal's route and the start page", async () => {
  for (const worker of ["pi2", "pi3", "pi4"]) {
    const address = await example.addressOf(worker);
    await expect
      .poll(() => example.visit("drupal.pi.internal", address, "-L"), patiently)
      .toMatch(/for docker.io\/library\/drupal|Drupal/);
    await expect
      .poll(() => example.visit("pi.internal", address), patiently)
      .toContain("drupal.pi.internal");
  }
});

test("Prometheus reaches all its targets through the firewall", async () => {
  await expect.poll(() => example.unreachedTargets("pi4"), patiently).toEqual([]);
});

test("a drift is shown and repaired", async () => {
  await example.site.on("pi3", "echo 10.0.0.1 evil >>/etc/hosts");
  await kubectl("scale deployment/drupal --replicas=0");
  const shown = await example.site.preview();
  expect(shown.map(({ name }) => name)).toEqual(["pi3-hosts", "releases-drupal"]);
  expect(await example.site.up()).toEqual(expect.arrayContaining([...shown]));
  expect(await example.site.on("pi3", "cat /etc/hosts")).not.toContain("evil");
  await kubectl("rollout status deployment/drupal --timeout=150s");
});

test("a backup brings back the database and the files", long, async () => {
  await sql("create table notes (text text); insert into notes values ('saved')");
  await inContainer("drupal", `echo saved >${upload}`);
  await example.croft("backup", "--release", "drupal");
  await sql("update notes set text = 'later'");
  await inContainer("drupal", `rm ${upload}`);
  await example.croft("restore", "--release", "drupal", "--yes");
  expect([await sql("select * from notes"), await inContainer("drupal", `cat ${upload}`)]).toEqual([
    "saved\n",
    "saved\n",
  ]);
});

test("the preview is empty", async () => {
  await example.croft("backup", "state");
  await example.expectEmptyPreview();
});
