import type { CephOsdInputs } from "#components/storage/kinds/ceph-osd/resource";
import { access } from "../kubernetes/fake-session";

/** An OSD on a disk of node1, as declared; tests change single fields. */
export const osdInputs: CephOsdInputs = {
  access: access("node1"),
  members: [access("node1")],
  fsid: "F",
  disk: "/dev/disk/by-id/d",
  uuid: "",
  up: true,
  in: true,
  reweight: 1,
  weight: "size",
  location: "root=default host=node1",
  key: "as made",
  erase: false,
};
