/**
 * The real apt and dpkg, on a folder in place of a host. That an installation outlives its run
 * needs systemd, and the lab.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { packagesScript } from "#commands/patch/scripts";
import { parseSurvey, wantedOf } from "#commands/patch/survey";
import { accessOf } from "#provider/access";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { host } from "../../support/site";
import { MAKE_ARCHIVE } from "./archive";

const pi = host("pi", 1, []);

function machine() {
  const root = mkdtempSync(join(tmpdir(), "croft-apt-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const inside = `export APT_CONFIG=${root}/apt.conf DPKG_ADMINDIR=${root}/var/lib/dpkg\n`;
  const sh = (text: string) =>
    execFileSync("sh", ["-ec", inside + text], { cwd: root, encoding: "utf8" });
  sh(`${MAKE_ARCHIVE}
    mkdir -p run etc/apt/apt.conf.d etc/apt/preferences.d var/lib/dpkg var/lib/apt/lists var/cache/apt/archives var/log/apt
    mv sources.list etc/apt
    echo 'Dir "${root}"; DPkg::Options { "--root=${root}"; "--force-not-root"; "--log=/dev/null"; };' >apt.conf
    dpkg --root=${root} --force-not-root --log=/dev/null -i old/*.deb
    apt-mark hold sample-held; apt-mark auto sample-fixed`);
  const standIn = new StandInHost({ "systemd-run": 'shift 2; exec "$@"' });
  const run = async (name: string, vars: Record<string, string>) => {
    const paths = /\/var\/lib\/croft|\/run\/reboot-required|\/etc(?= -xdev)|\/proc\/\[/g;
    const text = inside + packagesScript(name).replace(paths, `${root}$&`);
    return (await standIn.run(accessOf(pi), { text, vars })).facts;
  };
  const survey = async (only = "") => parseSurvey(pi, await run("survey_updates", { only }));
  return { root, sh, run, survey };
}

test("what is shown is installed; holds, marks and changed files stay", async () => {
  const { root, sh, run, survey } = machine();
  sh("echo mine >etc/sample-plain.conf");
  const found = await survey();
  expect(found).toEqual({
    host: pi,
    updates: [
      { name: "sample-fixed", from: "1", to: "2" },
      { name: "sample-new", to: "1" },
      { name: "sample-overtaken", from: "1", to: "3" },
      { name: "sample-plain", from: "1", to: "2" },
    ],
    staying: ["sample-held"],
    restart: [],
  });
  await run("download_updates", { wanted: wantedOf(found) });
  expect(await run("install_updates", { wanted: wantedOf(found) })).toEqual({
    kept: `${root}/etc/sample-plain.conf.dpkg-dist\n`,
    restart: "",
  });
  expect(sh("cat etc/sample-*.conf | xargs")).toBe("2 1 1 3 mine\n");
  expect(sh("apt-mark showauto")).toBe("sample-fixed\nsample-new\n");
  expect(await survey()).toEqual({ ...found, updates: [] });
});

test("security updates alone, also one that an ordinary version has overtaken", async () =>
  expect(wantedOf(await machine().survey("security"))).toBe("sample-fixed=2 sample-overtaken=3"));

test("a source that is gone is named, and an unfinished installation refused", async () => {
  const { sh, survey } = machine();
  sh("rm -r main");
  expect((await survey()).stale).toMatch(/^E: /);
  sh("sed -i 's/hold ok installed/hold ok unpacked/' var/lib/dpkg/status");
  await expect(survey()).rejects.toThrow("the installation of sample-held is unfinished");
});

test("a restart is pending for a package's wish, a new kernel and a replaced library outside containers", async () => {
  const { sh, survey } = machine();
  sh(`touch run/reboot-required; echo dbus >run/reboot-required.pkgs
    sed -i s/sample-held/linux-image-6.1/ var/lib/dpkg/status; touch var/lib/dpkg/info/linux-image-6.1.list
    mkdir -p proc/1 proc/2/root/usr; ln -s / proc/1/root; echo haproxy >proc/1/comm; echo pod >proc/2/comm
    echo '7f00-7f10 r-xp 0 08:01 12   /usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)' | tee proc/1/maps >proc/2/maps`);
  expect((await survey()).restart).toEqual([
    "asked for by dbus",
    "new linux-image-6.1",
    "old libraries in haproxy",
  ]);
});
