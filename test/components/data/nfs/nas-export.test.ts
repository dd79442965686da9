/**
 * What a read says about a NAS, with stand-ins for binaries. test/kernel/nas.test.ts has a real
 * export.
 */
import { expect, test } from "vitest";
import { kind } from "#components/data/nfs/kinds/nas-export/kind";
import { access } from "../../kubernetes/fake-session";
import { StandInHost } from "../../kubernetes/stand-in-host";

const inputs = {
  access: access("pi"),
  nas: "nas",
  remote: "192.0.2.5:/a",
  mountPoint: "/srv/home",
};
const failing = (error: string) => `echo "find: '$1': ${error}" >&2; exit 1`;

test.each([
  ["has no volumes yet", { stat: "", find: failing("No such file or directory") }, []],
  ["is silent", { stat: "exit 1" }, ["check that nas is on"]],
  ["shuts root out", { stat: "", find: failing("Permission denied") }, ["no_root_squash"]],
])("a NAS that %s", async (_, binaries, warnings) =>
  expect(await kind.read(new StandInHost(binaries), inputs)).toEqual({
    inputs,
    warnings: warnings.map((text) => expect.stringContaining(text)),
  }),
);
