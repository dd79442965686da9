/**
 * The pause of a backup, with writers on other nodes than the one that reads the CephFS. All mount
 * it with ceph-fuse.
 */
import { afterAll, beforeAll, test } from "vitest";
import { DataSite } from "../support/data-site";
import { Stores, stores } from "../support/stores";

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    const release = stores({ pg: "node2", maria: "node3", sqlite: "node2" });
    document.deleteIn(["releases", "book"]);
    document.setIn(
      ["releases", "stores"],
      document.createNode(release, { aliasDuplicateObjects: false }),
    );
    document.setIn(["backups", "releases"], { stores: {} });
  });
});
afterAll(() => data.close("stores"));

test("a backup under constant writes has every acknowledged row, and breaks no connection", () =>
  new Stores(data.site, "node1", (...args) => data.must(...args)).expectAcknowledgedRows());
