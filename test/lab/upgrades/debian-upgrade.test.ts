/**
 * docs/guides/upgrading.md#debian, on the main machine of the site that `init` writes. The backup
 * machine stays on Debian 12. Not proved here: the new kernel and the boot loader, since the hosts
 * are containers.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { home } from "#components/data/backups/live/places";
import { expirySetting } from "#lab/twin/debian-sources";
import { guestbook } from "../support/applications";
import { RecoverySite } from "../support/recovery";

const site = new RecoverySite("debian", ["nuc", "nas"]);
const { croft } = site;
const long = { timeout: 3_600_000 };
beforeAll(() => site.create());
afterAll(() => site.remove());

const rows = async (line?: string) => (await site.rows(["book/guestbook"], line))["book/guestbook"];

test("a site on Debian 12 is backed up", long, async () => {
  await site.init(["nuc", "nas"]);
  site.edit({
    "releases.book": guestbook,
    "hosts.nuc.roles": ["control-plane", "worker", "monitoring"],
    monitoring: {},
  });
  await site.firstUp();
  await rows("backed up");
  await site.start("nuc");
  await rows("since");
});

test(
  "its main machine goes to Debian 13, and the application comes back by itself",
  long,
  async () => {
    const [, commands] = /\n## Debian[^]*?```sh\n([^]*?)```/.exec(
      readFileSync("docs/guides/upgrading.md", "utf8"),
    )!;
    await site.machines.on(
      "nuc",
      `echo '${await expirySetting()}' >/etc/apt/apt.conf.d/99workstation`,
    );
    await site.machines.on("nuc", `set -e\n${commands!.replace("reboot", "")}`);
    await site.machines.lab("fault", "crash", "nuc");
    await site.machines.lab("fault", "start", "nuc");
    expect(await site.machines.on("nuc", "cat /etc/debian_version")).toMatch(/^13\./);
    await expect
      .poll(() => rows(), { timeout: 300_000, interval: 3000 })
      .toEqual(["backed up", "since"]);
  },
);

// Broken by: running Borg 1.4 without its workaround for the archives that 1.2.4 has renamed.
test("after one `up`, the preview is empty, and old and new backups work", long, async () => {
  await site.up();
  await site.expectEmptyPreview();
  await croft("restore --release book --yes");
  expect(await rows()).toEqual(["backed up"]);
  // Rebuilding the cache and the monthly check both open every archive.
  await site.machines.on("nuc", `rm -r ${home}/.cache/borg ${home}/archives-checked`);
  await site.start("nuc");
  await croft("status");
});
