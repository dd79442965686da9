/**
 * How a read interprets the files and the user that a package has installed, and how an
 * installation waits. That packages are restored is shown on hosts.
 */
import { createHash } from "node:crypto";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { kind, INSTALL, READ } from "../../provider/kinds/packages/kind";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { access } from "./support/world";
import { has } from "../support/prerequisites";

const files: Record<string, { text: string; mode: number } | "link" | "folder"> = {
  "/usr/sbin/timed": { text: "x", mode: 0o755 },
  "/usr/bin/timec": { text: "", mode: 0o755 },
  "/usr/bin/timex": { text: "x", mode: 0o644 },
  "/lib/systemd/system/time.service": { text: "x", mode: 0o644 },
  "/lib/systemd/system/masked.service": "link",
  "/lib/systemd/system/time.service.d": "folder",
  "/usr/bin/timei": { text: "x", mode: 0o777 },
};
const listed = [...Object.keys(files), "/usr/bin/timeq", "/usr/share/doc/time", "/usr/sbin"];

test("missing and unusable files and users are reported", async () => {
  const root = mkdtempSync(join(tmpdir(), "croft-root-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, file] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    if (file === "link") symlinkSync("/dev/null", join(root, path));
    else if (file === "folder") mkdirSync(join(root, path));
    else {
      writeFileSync(join(root, path), file.text);
      chmodSync(join(root, path), file.mode);
    }
  }
  const host = new StandInHost(
    {
      dpkg: 'echo "time:arm64: $2"',
      "dpkg-query": "echo installed time 1:4.3-2",
      "apt-mark": "true",
      id: '[ "$1" = root ]',
    },
    { "dpkg/time:arm64.list": `${listed.join("\n")}\n` },
  );
  const text = READ.replaceAll("path=", `path=${root}`)
    .replace("| xargs", `| sed 's|^|${root}|' | xargs`)
    .replace("-.0 ", `-.${process.getuid?.()} `);
  const { stdout } = await host.probe(access, {
    text,
    vars: { names: "time", users: "time _time\ntime root" },
  });
  expect(stdout.replaceAll(root, "").trim().split("\n")).toEqual([
    "time 1:4.3-2",
    "lost time /usr/bin/timec (empty)",
    "lost time /usr/bin/timex (not executable)",
    "lost time /usr/bin/timeq",
    "lost time /usr/bin/timei (open to others)",
    "lost time user _time",
  ]);
});

const busyDpkg = "dpkg: error: dpkg frontend lock was locked by another process with pid 7";
const busyApt = "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)";
/** A command that fails twice because another one holds its lock, as dpkg 1.21 and apt 2.6 say. */
const busy = (message: string) => `calls=$host/calls-\${0##*/}; echo "$*" >>"$calls"
[ "$(wc -l <"$calls")" -gt 2 ] || { echo "${message}" >&2; exit 2; }`;

/** Installs curl, with these binaries in place of real ones. All others that matter succeed. */
function install(binaries: Readonly<Record<string, string>>, files = {}) {
  const names = ["dpkg", "apt-mark", "dpkg-statoverride", "dpkg-query", "apt-cache", "sleep"];
  const succeeding = Object.fromEntries(names.map((name) => [name, "true"]));
  const host = new StandInHost({ ...succeeding, ...binaries }, files);
  const text = INSTALL.replaceAll("/var/lib/croft", "$(dirname $(command -v apt-mark))");
  return host.run(access, { text, vars: { wanted: "curl", torn: "", held: "curl" } });
}

// Broken by: trying once. A new host updates itself in its first minutes, and `apt-get update` and
// dpkg do not wait for that.
test.each([
  ["waits for the package locks", busyDpkg, busyApt, undefined],
  ["ends with any other error", "dpkg: error: no space left", busyApt, /no space left/],
])("an installation %s", async (_title, dpkg, apt, error) => {
  const binaries = { dpkg: busy(dpkg), "apt-get": busy(apt), "apt-mark": busy(busyDpkg) };
  const installing = install(binaries);
  if (error === undefined) await installing;
  else await expect(installing).rejects.toThrow(error);
});

// Broken by: ending with the errors of `apt-get update`. Homes are full of sources that have been
// closed since.
test.each([
  ["can be had elsewhere", "true", undefined],
  ["cannot be had either", "exit 100", /evil.example has no Release file/],
])("a source of packages is gone, and a package %s", async (_title, rest, error) => {
  const update = "echo 'E: evil.example has no Release file' >&2; exit 100";
  const installing = install({ "apt-get": `case $* in *update) ${update} ;; *) ${rest} ;; esac` });
  if (error === undefined) await installing;
  else await expect(installing).rejects.toThrow(error);
});

// Broken by: quoting errors alone. With packages of a vendor's on the host, apt 2.6 says there only
// that some are broken.
test("an installation that other packages prevent names them", async () => {
  const unmet = " python3-rados : Depends: librados2 (= 16.2.11) but 18.2.4 is to be installed";
  const installing = install({
    "apt-get": `echo '${unmet}'; echo 'E: you have held broken packages.' >&2; exit 100`,
  });
  await expect(installing).rejects.toThrow(/librados2 .* 18\.2\.4/);
});

test("a package that no source has is named once, with what to correct", async () => {
  const unknown = "echo 'E: Unable to locate package curl' >&2; exit 100";
  const installing = install({ "apt-get": `case $* in *install*) ${unknown} ;; esac` });
  await expect(installing).rejects.toThrow(
    /^[^\n]*Unable to locate package curl\nCorrect the name .* apt sources\.\s*$/,
  );
});

/**
 * What a kill leaves of an upgrade to a version with another configuration file, which somebody had
 * edited.
 */
const unpacked = {
  "root/var/lib/dpkg/status":
    "Package: time\nStatus: install ok unpacked\nMaintainer: x\nArchitecture: all\nVersion: 2\n" +
    `Config-Version: 1\nConffiles:\n /etc/time.conf ${createHash("md5").update("x").digest("hex")}\nDescription: x\n`,
  "root/var/lib/dpkg/info/format": "1\n",
  "root/var/lib/dpkg/info/time.list": "/.\n/etc\n/etc/time.conf\n",
  "root/etc/time.conf": "edited",
  "root/etc/time.conf.dpkg-new": "new",
};

// Broken by: letting dpkg ask which of the two to use. Nobody answers, so every later run would end
// there as well.
test.runIf(has("dpkg"))("an upgrade that was killed is completed", () =>
  install(
    {
      dpkg: 'exec /usr/bin/dpkg --root="$host/root" --log=/dev/null --force-not-root --force-bad-path "$@"',
      "apt-get": 'grep edited "$host/root/etc/time.conf"',
    },
    unpacked,
  ),
);

// Broken by: installing runc on a host with Docker's own packages. apt then removes them, with all
// that runs in them.
test("packages that apt would remove for others are named, except time daemons that chrony replaces", async () => {
  const host = new StandInHost({
    "apt-get": `case "$*" in *" --no-auto-remove "*) ;; *) echo "Remv oldlib [1]" ;; esac
    case "$*" in
      "-s "*" chrony") echo "Remv systemd-timesyncd [252]" ;;
      "-s "*" runc") printf 'Remv docker-ce [5:28.0]\\nRemv containerd.io [1.7]\\nInst runc (1.1.5)\\n' ;;
    esac`,
    "dpkg-query": '[ "$4" != systemd-timesyncd ] || echo time-daemon',
  });
  const inputs = { access, set: "host", packages: { chrony: "", runc: "" }, hold: [] };
  const refuse = (...there: string[]) =>
    kind.refuse!(host, inputs, {
      ...inputs,
      packages: Object.fromEntries(there.map((name) => [name, ""])),
    });
  expect(await refuse("chrony", "runc")).toEqual([]);
  expect(await refuse("runc")).toEqual([]);
  expect(await refuse("chrony")).toEqual([
    "a has docker-ce, containerd.io, which apt would remove to install what the host's roles need: stop Docker's containers " +
      "and remove these packages yourself, in the order of docs/start/migrating-from-compose.md, which keeps the data " +
      "and lets you roll back, " +
      "or give the host other roles",
  ]);
});

// Broken by: taking packages that dpkg cannot tell anything about for missing ones.
test.runIf(has("dpkg")).each([
  ["damaged", "\0\0\0\0"],
  ["empty", ""],
])("dpkg's record is %s: that alone is shown, and a copy takes its place", async (_title, text) => {
  const record =
    "Package: dpkg\nStatus: install ok installed\nMaintainer: x\nVersion: 1\nDescription: x\n";
  const binaries = { "dpkg-query": 'exec /usr/bin/dpkg-query --admindir="$host/db" "$@"' };
  const files = { "db/status": text, "db/status-old": text, "dpkg.status.0": record };
  const host = new StandInHost({ ...binaries, "apt-mark": "true" }, files);
  const inputs = { access, set: "host", packages: { curl: "" }, hold: [] };
  const packages = async () => (await kind.read(host, inputs))?.inputs.packages;
  expect(await packages()).toEqual({ curl: "", "[/var/lib/dpkg/status is damaged]": "" });
  const folder = "$(dirname $(dirname $(command -v apt-mark)))";
  const restoring = INSTALL.replaceAll("/var/lib/croft", folder)
    .replaceAll("/var/backups", folder)
    .replaceAll("/var/lib/dpkg", `${folder}/db`);
  await host.run(access, { text: restoring, vars: { wanted: "", torn: "", held: "" } });
  expect(host.text("db/status")).toBe(record);
  expect(await packages()).toEqual({});
});

/**
 * A host on which the set-up of a kernel fails, as dpkg 1.21 and apt 2.6 report it.
 * @param curl its state afterwards
 */
const withBrokenKernel = (curl: string) => ({
  dpkg: "printf '/boot: No space left\\ndpkg: error processing package kernel (--configure):\\n' >&2; exit 1",
  "apt-get": "echo 'E: Sub-process /usr/bin/dpkg returned an error code (1)' >&2; exit 100",
  "dpkg-query": `case $* in *curl) echo ${curl} curl=7 ;; *) printf 'installed dpkg 1\\nhalf-configured kernel\\n' ;; esac`,
});

test("a package whose set-up fails is named, and stops no other", async () => {
  const { facts } = await install(withBrokenKernel("installed"));
  expect(facts).toEqual({ unfinished: "kernel", output: "/boot: No space left\n" });
  await expect(install(withBrokenKernel("unpacked"))).rejects.toThrow(/No space left/);

  const host = new StandInHost({ ...withBrokenKernel(""), "apt-mark": "true" });
  const live = await kind.read(host, { access, set: "host", packages: { curl: "" }, hold: [] });
  expect(live?.warnings).toEqual([expect.stringMatching(/^a: the package kernel is not set up/)]);
});

test("a name that is a virtual package is refused", async () => {
  const host = new StandInHost({
    "apt-get": `echo "Note, selecting 'zlib1g-dev' instead of 'libz-dev'"`,
  });
  const inputs = { access, set: "host", packages: { "libz-dev": "" }, hold: [] };
  expect(await kind.refuse!(host, inputs)).toEqual([
    "on a, libz-dev is a virtual package: write zlib1g-dev in `packages`",
  ]);
});
