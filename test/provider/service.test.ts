/**
 * How a read interprets a service that was started with other files, or whose binary somebody has
 * replaced. That systemd restarts it with the right ones is shown on hosts.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { STAMP } from "../../provider/files/read";
import { kind, APPLY } from "../../provider/kinds/service/kind";
import { liveService } from "../../provider/kinds/service/live";
import { recordOf } from "../../provider/kinds/service/record";
import type { ServiceInputs } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import { StandInHost } from "../components/kubernetes/stand-in-host";
import { scriptFrom } from "../support/scripts";
import { access } from "./support/world";
import { needs } from "../support/prerequisites";

needs("root");

const service: ServiceInputs = {
  access,
  unit: "time.service",
  unitText: "",
  dropIns: {},
  enablement: "enabled",
  active: true,
  restartOn: { configuration: "c0", version: "v1.2.3" },
  reloadOn: {},
  files: { configuration: "/etc/time.conf" },
  programs: { version: "/usr/bin/timed" },
};
const another = {
  configuration: "started with another /etc/time.conf",
  version: "started with another /usr/bin/timed",
};

/** The machine booted at 1000, the main process started at 1100, and it is 1500 now. */
const seen = (sources: string, declared = service, record = JSON.stringify(recordOf(service))) =>
  liveService(
    {
      code: 0,
      stderr: "",
      stdout:
        "LoadState=loaded\nActiveState=active\nSubState=running\nMainPID=7\n" +
        "ExecMainStartTimestampMonotonic=100000000\n",
      facts: { record, enablement: "enabled", clock: "1500.250000000 500.25", sources },
    },
    declared,
  )?.restartOn;

test.each<[string, string, object]>([
  ["nothing differs", "configuration 1050.5 c0  -\n", {}],
  ["edited after the start", "configuration 1100.5 e1  -\n", {}],
  [
    "edited, and started with that",
    "configuration 1099.5 e1  -\n",
    { configuration: another.configuration },
  ],
  [
    "removed, and started without",
    "configuration 1099.5 \n",
    { configuration: another.configuration },
  ],
  ["removed with its folder", "configuration  \n", {}],
  ["touched before the start, with the same text", "configuration 1099.5 c0  -\n", {}],
  ["a binary replaced after the start", "configuration 9 c0  -\nversion 1200.5\n", {}],
  [
    "a binary replaced before the start",
    "configuration 9 c0  -\nversion 1099.5\n",
    { version: another.version },
  ],
])("files of a service: %s", (_title, sources, expected) =>
  expect(seen(sources)).toEqual({ ...service.restartOn, ...expected }),
);

/** Output of systemd 252. @see systemctl(1), "freeze" */
test.each([
  ["ActiveState=active\nSubState=running\nFreezerState=running\n", {}, true],
  ["ActiveState=active\nSubState=running\nFreezerState=frozen\n", {}, false],
  ["ActiveState=active\nSubState=running\nFreezerState=freezing\n", {}, false],
  ["ActiveState=active\nSubState=running\n", { stopped: "yes" }, false],
  ["ActiveState=activating\nSubState=start\n", {}, true],
  ["ActiveState=activating\nSubState=auto-restart\n", {}, false],
  ["ActiveState=failed\nSubState=failed\n", {}, false],
])("whether a service is active: %j %j", (stdout, facts, active) => {
  const answer = { code: 0, stderr: "", stdout: `LoadState=loaded\n${stdout}`, facts };
  expect(liveService(answer, service)?.active).toBe(active);
});

// Broken by: ignoring the failure of `systemctl show`, so that the run would restart every service
// of the host.
test("a systemd that does not answer is an error, and no stopped service", () => {
  const stderr = "Failed to get properties: Connection timed out\n";
  expect(() => liveService({ code: 0, stdout: "", stderr, facts: {} }, service)).toThrow(
    "asking systemd: Failed to get properties: Connection timed out",
  );
});

test("a service that Croft has not started shows only that", () =>
  expect(seen("configuration 1050.5 e1  -\n", service, "{")).toEqual({
    unit: "not started since its definition changed",
  }));

// Broken by: treating a binary as replaced because its record is lost, or because somebody only
// touched it.
test("a binary is replaced if its content is not what was installed", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-installed-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const binary = join(folder, "timed");
  const sh = (text: string) =>
    execFileSync("sh", ["-c", text.replaceAll("/var/lib/croft", folder)], { encoding: "utf8" });
  const altered = () =>
    sh(
      scriptFrom(
        "provider/kinds/service/kind.sh",
        `if altered ${binary}; then printf yes; else printf no; fi`,
      ),
    );

  writeFileSync(binary, "good");
  expect(altered()).toBe("no");
  mkdirSync(join(folder, "artifacts"));
  const stamp = sh(`stat -c '${STAMP}' ${binary}`).trim();
  writeFileSync(
    join(folder, "artifacts/time"),
    `V v1\nD 0 x ${folder}\nF 0 ${sha256("good")} 755 ${stamp} ${binary}\n`,
  );
  expect(altered()).toBe("no");
  writeFileSync(binary, "good");
  expect(altered()).toBe("no");
  writeFileSync(binary, "evil");
  expect(altered()).toBe("yes");
  renameSync(binary, `${binary}.away`);
  expect(altered()).toBe("yes");
});

// Broken by: passing over links. systemd follows them, and calls the unit enabled all the same.
test.each([
  ["a file", "echo Nice=5 >time.service", /^Nice=5\n$/],
  ["a link", "echo Nice=5 >own; ln -s own time.service", /^Nice=5\n# symbolic link/],
  ["a mask", "ln -s /dev/null time.service", /^$/],
  [
    "a file of the administrator's",
    "cd /usr/local/lib/systemd/system; echo Nice=5 >time.service",
    /^Nice=5\n$/,
  ],
])("a unit text in place of the package's: %s", async (_title, command, text) => {
  const host = new StandInHost({ systemctl: "echo LoadState=loaded" });
  const folder = "/etc/systemd/system";
  const folders = `${folder} /usr/local/lib/systemd/system`;
  await host.run(access, { text: `mkdir -p ${folders} && cd ${folder} && ${command}` });
  const found = await kind.read(host, { ...service, files: {}, programs: {} });
  expect(found?.inputs.unitText).toMatch(text);
});

function apply(host: StandInHost, action: string) {
  const text = APPLY.replaceAll("/var/lib/croft", "/etc/systemd/system");
  const vars = { unit: service.unit, text: "-", stale: "", drop_ins: "", written: "{}" };
  const rest = { enablement: "enabled", active: "yes", action };
  return host.run(access, { text, vars: { ...vars, ...rest } });
}

// Broken by: leaving the thaw to the restart, which systemd 257 refuses.
test("a frozen service is thawed before it is restarted", async () => {
  const systemctl = `case $1 in
  thaw) rm $host/frozen ;;
  restart) [ ! -e $host/frozen ] ;;
  *) [ "$2" != is-failed ] ;;
esac`;
  const host = new StandInHost({ systemctl, sleep: "true" }, { frozen: "" });
  await apply(host, "restart");
  expect(host.text("frozen")).toBeUndefined();
});

// Broken by: `rm` of a folder, which fails.
test("a folder in place of a unit's text makes way", async () => {
  const host = new StandInHost({ systemctl: '[ "$2" != is-failed ]', sleep: "true" });
  const run = (text: string) => host.run(access, { text });
  await run("mkdir -p /etc/systemd/system/time.service/kept");
  await apply(host, "keep");
  expect((await run("cd /etc/systemd/system; ls -d time.*/*")).stdout).toBe(
    "time.service.off/kept\n",
  );
});

// Broken by: looking only for the name that the service is declared by. systemd reads the drop-ins
// of its aliases as well.
test.each(["/etc/systemd/system/timed.service.d", "/usr/local/lib/systemd/system/time.service.d"])(
  "a drop-in in %s",
  async (folder) => {
    const host = new StandInHost({ systemctl: "echo Names=time.service timed.service" });
    await host.run(access, { text: `mkdir -p ${folder}; echo Nice=5 >${folder}/a.conf` });
    const found = await kind.read(host, { ...service, files: {}, programs: {} });
    expect(Object.values(found!.inputs.dropIns)).toEqual(["Nice=5\n"]);
  },
);

// Broken by: asking `systemctl show`, which only knows the files that systemd has last loaded.
test.each([
  ["a unit that its target wants", "enabled", "multi-user.target.wants/time.service", "enabled"],
  ["a unit that another requires", "enabled", "web.service.requires/time.service", "enabled"],
  ["a unit with nothing but an alias", "enabled", "timed.service", "disabled"],
  ["a unit that is masked until then", "masked-runtime", "timed.service", "masked-runtime"],
  ["a unit without a file", "", "timed.service", ""],
])("whether a boot starts %s", async (_title, state, link, expected) => {
  const host = new StandInHost({ systemctl: `echo ${state}` });
  const unit = `/etc/systemd/system/${link}`;
  await host.run(access, {
    text: `mkdir -p ${dirname(unit)}; ln -s /lib/systemd/system/time.service ${unit}`,
  });
  const read = { text: scriptFrom("provider/systemd.sh", "at_boot time.service") };
  expect((await host.probe(access, read)).stdout.trim()).toBe(expected);
});
