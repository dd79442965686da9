/**
 * Users of the object storage. That a client can work with their keys is shown in
 * test/lab/storage/object-storage.
 */
import { expect, test } from "vitest";
import { objectKeys } from "#components/storage/keys";
import { kind as users } from "#components/storage/kinds/ceph-object-user/kind";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { access } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { withGateways } from "./golden-cluster";
import { needs } from "../../support/prerequisites";

needs("python");

/**
 * Keeps users as files, and refuses to remove one with buckets. Messages and exit codes are those
 * of `radosgw-admin` 18.2.7.
 */
const podman = `
if [ "$1" = ps ]; then echo ceph-1-2-3-4-5-rgw-objects-node1-aaaaaa; exit; fi
shift 5
echo "$*" >>$host/asked
shift 5
name=\${3#user:}; name=\${name#--uid=}
case "$1 $2" in
  "metadata get") cat $host/user-$name 2>/dev/null || { echo "ERROR: can't get key" >&2; exit 2; } ;;
  "metadata put") cat >$host/user-$name ;;
  "user rm")
    [ -e $host/user-$name ] || exit 2
    [ ! -e $host/buckets ] || exit 17
    rm $host/user-$name ;;
esac`;

function gateway(files: Readonly<Record<string, string>> = {}): StandInHost {
  clearClusterCache();
  const folder = "ceph/1-2-3-4-5/rgw.objects.node1.aaaaaa/keyring";
  const machine = new StandInHost({ podman }, { [folder]: "", ...files });
  const probe = machine.probe.bind(machine);
  // The cluster's own answers are recorded ones.
  machine.probe = async (where, script) =>
    script.vars?.["user"] === undefined
      ? { code: 0, stdout: withGateways, stderr: "", facts: {} }
      : probe(where, script);
  return machine;
}

const photos = {
  members: [access("node1")],
  user: "photos",
  accessKey: "AAAABBBBCCCCDDDDEEEE",
  secretKey: "secretsecretsecretsecret",
  settings: [],
};

test("a user gets its keys on stdin, and is read back", async () => {
  const machine = gateway();
  expect(await users.read(machine, photos)).toBe(undefined);
  await users.create(machine, photos);
  expect((await users.read(machine, photos))?.inputs).toEqual(photos);
  expect(machine.text("asked")).toContain("metadata put user:photos");
  expect(machine.text("asked")).not.toMatch(/AAAABBBB|secretsecret/);
});

test("changes to a user are reported and reverted", async () => {
  const keys = [
    { user: "photos", access_key: photos.accessKey, secret_key: "other" },
    { user: "photos", access_key: "ANOTHER", secret_key: "more" },
  ];
  const changed = {
    user_id: "photos",
    email: "me@example.org",
    suspended: 1,
    max_buckets: 5,
    keys,
  };
  const user_quota = { enabled: true, max_size: 1024, max_objects: -1 };
  const caps = [{ type: "users", perm: "read" }];
  const data = { ...changed, user_quota, caps, system: true };
  const machine = gateway({ "user-photos": JSON.stringify({ data }) });
  const live = (await users.read(machine, photos))!.inputs;
  expect(live).toEqual({
    ...photos,
    secretKey: "[differs]",
    settings: ["suspended 1", "max_buckets 5", "caps", "system true", "user_quota", "2 keys"],
  });
  await users.update(machine, live, photos, ["secretKey", "settings"]);
  expect((await users.read(machine, photos))?.inputs).toEqual(photos);
  expect(machine.text("user-photos")).toContain("me@example.org");
});

// Broken by: leaving `active` out, which Ceph 19 reads as false.
test("a key that is not active is reported, and activated", async () => {
  const key = { user: "photos", access_key: photos.accessKey, secret_key: photos.secretKey };
  const data = { keys: [{ ...key, active: false }] };
  const machine = gateway({ "user-photos": JSON.stringify({ data }) });
  const live = (await users.read(machine, photos))!.inputs;
  expect(live).toEqual({ ...photos, settings: ["inactive key"] });
  await users.update(machine, live, photos, ["settings"]);
  expect(JSON.parse(machine.text("user-photos")!)).toMatchObject({
    data: { keys: [{ ...key, active: true }] },
  });
});

// Broken by: removing it with its data, or leaving it its keys.
test("a user that leaves loses its keys, and its buckets stay", async () => {
  const machine = gateway({ buckets: "" });
  await users.create(machine, photos);
  await users.delete(machine, photos);
  expect(JSON.parse(machine.text("user-photos")!)).toMatchObject({
    data: { user_id: "photos", keys: [] },
  });
  const empty = gateway();
  await users.create(empty, photos);
  await users.delete(empty, photos);
  await users.delete(empty, photos);
  expect(empty.text("user-photos")).toBe(undefined);
});

test("keys have the form that S3 clients expect, and differ", () => {
  const [first, second] = [objectKeys("one"), objectKeys("other")];
  expect(first.accessKey).toMatch(/^[0-9A-F]{20}$/);
  expect(first.secretKey).toMatch(/^[0-9A-Za-z]{40}$/);
  expect(first.accessKey).not.toBe(second.accessKey);
  expect(first.secretKey).not.toBe(second.secretKey);
});
