/**
 * A MariaDB on a local volume, on the site that `init` writes. The test creates this twin, and
 * removes it. Each test continues where the one before has ended. storage/local-and-shared has
 * local volumes beside shared ones.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, expect, test } from "vitest";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { declareInitSite } from "../support/init-site";
import { ownBorg } from "../support/library";
import { eventually, LabSite } from "../support/site";

const stack = "pair";
const claim = "book/db-var-lib-mysql";
const folder = `/srv/croft-local/${claim}`;
const long = { timeout: 2_400_000 };

/** `one` makes the backups and keeps them, since `two` will be lost. @param host of the database */
function declare(host: string, edits: object = {}, machines = ["one", "two"]): void {
  const { guestbook: app, db } = guestbook.programs;
  const book = {
    ...guestbook,
    programs: { guestbook: { ...app, host: "one" }, db: { ...db, host } },
  };
  declareInitSite(stack, {
    machines,
    backups: "one:/srv/backups",
    edits: { "releases.book": book, ...edits },
  });
}
const withoutTwo = { "hosts.two.state": "offline" };

let site: LabSite;
beforeAll(async () => {
  declare("two");
  site = await LabSite.bare(stack);
}, long.timeout);
afterAll(() => LabSite.remove(stack));

const { croftLine, croft, must, kubectl, rows, refusal } = bookOn(() => site, stack);

const nodeOfDatabase = () =>
  kubectl("get pods -l app.kubernetes.io/name=db -o jsonpath={..spec.nodeName}");

test(
  "the database has its files on its node's disk, and the next preview is empty",
  long,
  async () => {
    await site.up();
    expect(await rows("first")).toEqual(["first"]);
    expect(await site.on("two", `stat -c %a ${folder}; ls -d ${folder}/data/guestbook`)).toBe(
      `700\n${folder}/data/guestbook\n`,
    );
    expect(await site.preview()).toEqual([]);
  },
);

test("its node backs it up and restores it, and the control plane has no copy", long, async () => {
  expect(await must("backup", "--release", "book")).toMatch(/book is backed up/);
  expect(await rows("after the backup")).toHaveLength(2);
  expect(await must("restore", "--release", "book", "--yes")).toContain("book: restored");
  expect(await rows()).toEqual(["first"]);
  expect(await site.on("two", ownBorg("list --short"))).toMatch(/^release@book_db-var-lib-mysql@/m);
  expect(await site.on("one", "[ ! -e /srv/croft-local ] || ls -A /srv/croft-local")).toBe("");
  expect(await kubectl("-n kube-system get pods -l croft.internal/backup-reader -o name")).toBe("");
  expect((await croft("status")).said).toContain("1 volume in use, 1 covered by backups");
});

test("neither another host nor the removal of its host leaves the data behind", long, async () => {
  declare("one");
  expect(await refusal()).toContain(
    `book would look for ${claim} on one, but its data are on two. To move them, leave this edit in place and run ` +
      "`npx croft move --stack pair`",
  );
  expect((await croft("restore", "--release", "book", "--yes")).said).toContain("is still on two");
  declare("one", {}, ["one"]);
  expect(await refusal()).toContain("but its data are on two. Keep two as a worker.");
  declare("two");
});

test("a move that is killed during the stop ends when it is run again", long, async () => {
  const expected = await rows("before the move");
  declare("one");
  const killed = spawn("node", croftLine("move", "--yes"), { env: site.environment });
  let said = "";
  for (const stream of [killed.stdout, killed.stderr])
    stream.on("data", (text: Buffer) => {
      said += String(text);
      if (said.includes("Copying the rest")) killed.kill("SIGKILL");
    });
  expect((await once(killed, "exit"))[1], said).toBe("SIGKILL");

  expect(await must("move", "--yes")).toContain(`${claim} moves from two to one.`);
  expect([await rows(), await nodeOfDatabase()]).toEqual([expected, "one"]);
  expect(await site.on("two", `ls ${folder} | grep -v before-restore`)).toMatch(
    /^before-move-\S+\n$/,
  );
  expect(await site.preview()).toEqual([]);
});

test(
  "the node that makes the backups reads its own volume, whose backup fits another node",
  long,
  async () => {
    const expected = await rows("on one");
    await must("backup", "--release", "book");
    declare("two");
    await must("move", "--yes");
    expect([await rows("on two"), await nodeOfDatabase()]).toEqual([
      [...expected, "on two"],
      "two",
    ]);
    await must("restore", "--release", "book", "--yes");
    expect(await rows()).toEqual(expected);
  },
);

test("after the loss of its host, the last backup restores to another", long, async () => {
  const expected = await rows("in the last backup");
  await must("backup", "--release", "book");
  await rows("lost with the host");
  await site.lab("fault", "crash", "two");
  await eventually("the loss of two", 300, async () =>
    (await kubectl("get node two")).includes("NotReady") ? true : undefined,
  );
  declare("one", withoutTwo);
  expect(await refusal()).toContain("run `npx croft restore --release book --stack pair` first");
  expect(await must("restore", "--release", "book", "--yes")).toContain("Run `npx croft up` now");
  await site.up();
  expect([await rows(), await nodeOfDatabase()]).toEqual([expected, "one"]);
  expect(await site.on("one", `ls ${folder} | grep -v ^before-`)).toBe("data\n");
});

test("`erase` removes a local volume that is no longer declared", long, async () => {
  declare("one", { ...withoutTwo, "releases.book": undefined, "volumes.erase": [claim] });
  await site.up();
  expect(await site.on("one", "ls -A /srv/croft-local/book")).toBe("");
});
