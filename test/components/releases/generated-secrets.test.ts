/**
 * A new seed on existing data. The scripts run in the real shell; test/lab/setup/plain-pulumi has a
 * real database.
 */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Reader } from "#provider/kind";
import { kind } from "#components/releases/kinds/release-data/kind";
import type { ReleaseDataInputs } from "#components/releases/kinds/release-data/resource";
import { recordingOf, stackDocument } from "../../support/stacks";
import { StandInHost } from "../kubernetes/stand-in-host";

const environment = { PASSWORD: "$(secret:password)", TOKEN: "$(secret:token)" };
const secrets = { password: "generated", token: "given" };
const wiki = { image: "mariadb:11.8", volumes: { "/data": "2Gi" }, environment, secrets };

/** @param files of the host, in which `volumes` is the shared directory */
async function siteWith(files: Record<string, string>, more = {}) {
  const host = new StandInHost({}, { "volumes/README": "", ...files });
  const releases = structuredClone({ wiki: { ...wiki, ...more } });
  const recording = await recordingOf({ ...stackDocument("lab"), releases });
  const first = {
    ...(recording.lookUp(kind.type, "releases").inputs as unknown as ReleaseDataInputs),
    directory: join(host.folder, "volumes"),
  };
  await kind.create(host, first);
  return { host, first, reseeded: { ...first, generated: { "wiki.password": "another" } } };
}
const data = { "volumes/wiki/wiki-data/data/table": "" };
const refusal =
  "the data of wiki were made with another secretSeed, and a database keeps its first password. Get Pulumi.test.yaml back from " +
  "Git, or from the backups with `npx croft restore state`. If this is intended, add `allow: [secret-changes]` to releases.wiki";

test("another seed is refused on data, by the state or, after a destroy, by the workers", async () => {
  const { host, first, reseeded } = await siteWith(data);
  expect(Object.keys(first.generated)).toEqual(["wiki.password"]);
  expect(await kind.refuse!(new StandInHost(), reseeded, first)).toEqual([refusal]);
  await kind.delete(host, first);
  expect(await kind.refuse!(host, reseeded)).toEqual([refusal]);
  expect(await kind.refuse!(host, first)).toEqual([]);
});

test.each([
  ["whose volume is empty", {}, {}],
  ["that allows it", data, { allow: ["secret-changes"] }],
])("a release %s takes another seed, which counts from then on", async (_, files, more) => {
  const { host, first, reseeded } = await siteWith(files, more);
  expect(await kind.refuse!(host, reseeded, first)).toEqual([]);
  await kind.update(host, first, reseeded, ["generated"]);
  expect(host.text("generated/wiki.password")).toBe("another\n");
});

describe("after a destroy, without a directory of volumes", () => {
  const local = { host: "node1", volumes: { "/data": { size: "2Gi", local: true } } };
  const onDisk = {
    host: "node1",
    volumes: { "/data": { size: "2Gi", local: true, disk: "/mnt/big" } },
  };
  const halfDestroyed = { "ceph/cluster/mon.node1/keyring": "" };

  interface Circumstances {
    /** Whether the shared filesystem is. */
    readonly isMounted?: boolean;
    /** Whether the local volumes belong on a disk of /etc/fstab that is not mounted. */
    readonly lacksDisk?: boolean;
    readonly backing?: unknown;
  }

  /** The refusals of another seed. */
  async function refusalsWith(
    files: Record<string, string>,
    more = {},
    { isMounted = false, lacksDisk = false, ...edit }: Circumstances = {},
  ) {
    const { host, reseeded } = await siteWith(files, more);
    host.write(
      "bin/mountpoint",
      `#!/bin/sh\n${isMounted} && [ "$2" = "${host.folder}/home" ]`,
      0o755,
    );
    const fstab = `case $* in *--fstab*) echo ${lacksDisk ? host.folder : "/"} ;; *) exit 1 ;; esac`;
    host.write("bin/findmnt", `#!/bin/sh\n${fstab}`, 0o755);
    const reader: Reader = {
      probe: (access, { text, vars }) =>
        host.probe(access, { text, vars: JSON.parse(host.moved(JSON.stringify(vars ?? {}))) }),
    };
    const directory = join(host.folder, "home/volumes");
    return kind.refuse!(reader, { ...reseeded, directory, ...edit } as ReleaseDataInputs);
  }

  test("another seed is taken once Ceph is erased, and refused before", async () => {
    expect(await refusalsWith({})).toEqual([]);
    expect(await refusalsWith(halfDestroyed)).toEqual([refusal]);
  });

  test("it is taken once the local volumes are deleted, unless their disk may be missing", async () => {
    expect(await refusalsWith({}, local)).toEqual([]);
    expect(await refusalsWith({}, local, { lacksDisk: true })).toEqual([refusal]);
    expect(await refusalsWith({}, onDisk)).toEqual([refusal]);
  });

  test("it is refused while a storage host is offline", async () => {
    const { backing } = (await siteWith({})).first;
    const hosts = backing!.hosts.map((access, index) => ({ ...access, offline: index === 2 }));
    expect(await refusalsWith({}, {}, { backing: { ...backing, hosts } })).toEqual([refusal]);
  });

  test("on NFS, it is refused until the share is mounted", async () => {
    const nfs = { backing: undefined };
    const share = { "home/photo": "" };
    expect(await refusalsWith(share, {}, nfs)).toEqual([refusal]);
    expect(await refusalsWith(share, {}, { ...nfs, isMounted: true })).toEqual([]);
  });
});
