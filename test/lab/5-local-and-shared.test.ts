/** A local volume beside one on CephFS, and moves between the two kinds. 5-local-volumes has the rest, on a smaller site. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { DataSite, shellRelease } from "./support/data-site";

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.raise((document) =>
    document.setIn(["releases", "book", "programs", "files"], shellRelease(":")),
  );
});
afterAll(async () => {
  await data.close("book");
  await data.site.on("node2", "rm -rf /srv/croft-local/book");
});

const long = { timeout: 2_400_000 };
const claim = "book/db-var-lib-mysql";

/** @param host of a local volume; without one, it is shared */
function declare(host?: string): void {
  data.edit((document) => {
    const db = ["releases", "book", "programs", "db"];
    document.setIn(
      [...db, "volumes", "/var/lib/mysql"],
      host ? { size: "1Gi", local: true } : "1Gi",
    );
    if (host) document.setIn([...db, "host"], host);
  });
}

const inFiles = (text: string) =>
  data.kubectl(`-n book exec deployment/files -c files -- sh -c '${text}'`);
const claims = () => data.kubectl("-n book get pvc -o jsonpath={..metadata.name}");

test(
  "a database moves to its node's disk, where a backup of the shared one restores",
  long,
  async () => {
    const shared = await data.rows("on CephFS");
    await data.must("backup", "--release", "book");
    const expected = await data.rows("before the move");
    declare("node2");
    const { code, output } = await data.site.tryUp();
    expect([code === 0, output]).toEqual([
      false,
      expect.stringContaining("npx croft move --stack lab"),
    ]);
    expect(await data.must("move", "--yes")).toContain(
      `${claim} moves from shared storage to node2.`,
    );
    expect([await data.rows(), await claims()]).toEqual([expected, "files-data"]);
    await data.site.quiet(120);
    await data.must("restore", "--release", "book", "--yes");
    expect(await data.rows()).toEqual(shared);
  },
);

test("one backup has both kinds, and restores after the move back", long, async () => {
  const expected = await data.rows("on node2");
  await inFiles("echo kept >/data/note");
  await data.must("backup", "--release", "book");
  const later = await data.rows("after the backup");
  await inFiles("echo later >/data/note");
  declare();
  await data.must("move", "--yes");
  expect([await data.rows(), await claims()]).toEqual([later, "db-var-lib-mysql files-data"]);
  await data.site.up();
  await data.must("restore", "--release", "book", "--yes");
  expect([await data.rows(), await inFiles("cat /data/note")]).toEqual([expected, "kept\n"]);
});
