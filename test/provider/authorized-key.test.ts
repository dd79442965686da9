import { expect, test } from "vitest";
import { kind } from "../../provider/kinds/authorized-key/kind";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { access } from "./support/world";
import { has } from "../support/prerequisites";

const key = { access, purpose: "croft-test", key: "ssh-ed25519 AAAA", options: 'from="192.0.2.1"' };
const line = 'from="192.0.2.1" ssh-ed25519 AAAA croft-test\n';

test("a key is added and removed, and the lines of others stay", async () => {
  const host = new StandInHost({}, { "ssh/authorized_keys": "ssh-ed25519 BBBB me\n" });
  await kind.create(host, key);
  expect(host.text("ssh/authorized_keys")).toBe(`ssh-ed25519 BBBB me\n${line}`);
  expect((await kind.read(host, key))?.inputs).toEqual(key);
  await kind.delete(host, key);
  expect(host.text("ssh/authorized_keys")).toBe("ssh-ed25519 BBBB me\n");
});

// Broken by: looking at the text alone. sshd ignores a file that others may write to.
test.runIf(has("root"))("a key that sshd ignores is written again", async () => {
  const host = new StandInHost();
  await kind.create(host, key);
  await host.run(access, { text: "chmod 0777 /root/.ssh; chmod 0666 /root/.ssh/authorized_keys" });
  expect((await kind.read(host, key))?.inputs.key).toMatch(/others may write to .*ssh, .*keys\]$/);
  await kind.update(host, key, key, ["key"]);
  expect((await kind.read(host, key))?.inputs).toEqual(key);
});

// Broken by: renaming the new file over the folder, which fails.
test.each([{}, { "ssh/authorized_keys/kept": "" }])(
  "a key is added if there is no file, or a folder in its place",
  async (files) => {
    const host = new StandInHost({}, files);
    expect(await kind.read(host, key)).toBeUndefined();
    await kind.create(host, key);
    expect(host.text("ssh/authorized_keys")).toBe(line);
  },
);

/** What `sshd -T` of OpenSSH 9.2 prints about logins. */
const open = "permitrootlogin without-password";

// Broken by: finding this out from Ceph, which has been created by then and blames the key.
test.each<[string, string, string[]]>([
  ["Debian's settings", open, []],
  ["root among those allowed", `${open}\nallowusers pi\nallowusers root@192.0.2.*`, []],
  ["a pattern that root matches", `${open}\nallowusers *@192.0.2.*`, []],
  ["no root", "permitrootlogin no", ["PermitRootLogin no"]],
  ["others alone", `${open}\nallowusers pi\nallowusers admin`, ["AllowUsers pi admin"]],
  ["a group of root's", `${open}\nallowgroups pi\nallowgroups ssh`, []],
  ["other groups alone", `${open}\nallowgroups pi\nallowgroups admin`, ["AllowGroups pi admin"]],
])("an SSH server that keeps root out is refused: %s", async (_, settings, expected) => {
  const host = new StandInHost({
    id: "echo root ssh",
    sshd: `[ "$3" = user=root,host=192.0.2.1,addr=192.0.2.1 ] && echo '${settings}'`,
  });
  expect(await kind.refuse!(host, key)).toEqual(
    expected.map(
      (setting) =>
        `a has "${setting}" for its SSH server, but croft-test logs in as root: allow that in ` +
        '/etc/ssh/sshd_config, at least below "Match Address 192.0.2.1"',
    ),
  );
});

test("a server that takes forced commands alone takes a key with one", async () => {
  const host = new StandInHost({
    id: "echo root",
    sshd: "echo permitrootlogin forced-commands-only",
  });
  expect(await kind.refuse!(host, key)).toHaveLength(1);
  const options = `${key.options},command="true"`;
  expect(await kind.refuse!(host, { ...key, options })).toEqual([]);
});
