/**
 * Pairs of operations on a MariaDB with a local, `stopped` volume, on the site that `init` writes.
 * The test creates this twin, and removes it. Each test continues where the one before has ended.
 * test/components/data/lifecycle/pairs.test.ts has many more pairs on a simulated cluster.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { releaseSettingsPath, releasesScriptPath } from "#components/data/backups/live/places";
import { bookOn } from "../support/book";
import { inGate, suiteTest } from "../support/gate";
import { declareInitSite } from "../support/init-site";
import { addressIn } from "../support/own-site";
import { eventually, LabSite } from "../support/site";
import { newImage, oldImage, versionedBook } from "../support/versioned-book";

const stack = "operations";
const address = addressIn(stack, 11);
/** The exit code of curl. */
const connectionRefused = 7;
const long = { timeout: 2_400_000 };

function declare({
  image = oldImage,
  host = "two",
  names = ["book"],
  port = 8088,
  migration = "true",
} = {}): void {
  const book = {
    ...versionedBook(image, migration, {}, { host }),
    page: names.map((name) => ({ name, service: "guestbook", port: 8080 })),
    expose: { port, service: "guestbook", servicePort: 8080 },
  };
  declareInitSite(stack, {
    edits: { "releases.book": book, "backups.releases.book": { volumes: { rows: "stopped" } } },
  });
}

let site: LabSite;
beforeAll(async () => {
  declare();
  site = await LabSite.raise(stack);
}, long.timeout);
afterAll(() => LabSite.remove(stack));

const { croft, must, kubectl, rows } = bookOn(() => site, stack);
const pods = () => kubectl("get pods -o jsonpath={.items[*].metadata.uid}");
const leases = () =>
  kubectl("get leases -A -l croft.internal/busy-release -o jsonpath={..annotations}");
const begun = (operation: string) =>
  eventually(
    `the ${operation}`,
    300,
    async () => (await leases()).includes(`"${operation}"`) || undefined,
  );
const replicas = () => kubectl("get deployment db -o jsonpath={.spec.replicas}");
const curl = (...args: string[]) =>
  site.run("curl", ["-skf", "--noproxy", "*", "--max-time", "10", ...args]);

async function failingUp(): Promise<string> {
  const { code, stdout, stderr } = await site.run(
    "pulumi",
    ["up", "--yes", "--skip-preview", "--non-interactive"],
    900,
  );
  expect(code, stdout).not.toBe(0);
  return stdout + stderr;
}

/**
 * Adds a row every second during the work, and checks afterwards that every acknowledged one is
 * there.
 */
async function losingNoRow(word: string, work: () => Promise<unknown>): Promise<void> {
  const acknowledged: string[] = [];
  let isDone = false;
  const writer = eventually("the end of the work", 2400, async () => {
    const line = `${word} ${Date.now()}`;
    if ((await curl("--data-binary", line, `http://${address}:8088/`)).code === 0)
      acknowledged.push(line);
    return isDone || undefined;
  });
  await work().finally(() => (isDone = true));
  await writer;
  expect(acknowledged.length).toBeGreaterThan(0);
  expect(await rows()).toEqual(expect.arrayContaining(acknowledged));
}

test(
  "neither an image that cannot be pulled nor a move with a pending upgrade stops anything",
  long,
  async () => {
    await rows("first");
    const before = await pods();
    const overlay = parseDocument(readFileSync(site.environment["CROFT_OVERLAY"]!, "utf8"));
    const { host } = new URL(String(overlay.getIn(["artifacts", "mirror", "registry"])));
    declare({ image: `${host}/guestbook:1.0.1@sha256:${"6a".repeat(32)}` });
    expect(await failingUp()).toMatch(
      /book was not upgraded.*guestbook:1\.0\.1 cannot be pulled on two: .*not found/,
    );
    declare({ image: newImage, host: "one" });
    expect(await croft("move", "--yes")).toEqual({
      code: 1,
      said: expect.stringContaining("the inventory also upgrades book"),
    });
    expect([await pods(), await leases()]).toEqual([before, ""]);
  },
);

let beforeUpgrade: string[];

test("a backup waits for an upgrade", long, async () => {
  beforeUpgrade = await rows("before the upgrade");
  declare({ image: newImage, names: ["renamed", "added"], port: 8089 });
  await losingNoRow("upgrade", async () => {
    const [, output] = await Promise.all([
      site.up(),
      begun("upgrade").then(() => must("backup", "--release", "book")),
    ]);
    expect(output).toMatch(
      /^The backup runs on one[^\n]*\nWaiting for another operation on book: upgrade, started on .*book is backed up/s,
    );
  });
});

test(
  "a rollback waits for a drill, and takes the release's route and port with it",
  long,
  async () => {
    await rows("after the upgrade");
    declare({ image: newImage });
    const [, output] = await Promise.all([
      must("drill", "book"),
      begun("drill").then(() => must("rollback", "book", "--yes")),
    ]);
    expect(output).toMatch(/^Waiting for another operation on book: drill.*book: rolled back/s);
    expect((await rows()).filter((row) => !row.startsWith("upgrade "))).toEqual(beforeUpgrade);
    const retrying = [
      "--retry",
      "15",
      "--retry-delay",
      "1",
      "--retry-all-errors",
      "--resolve",
      `book.operations.internal:443:${address}`,
    ];
    for (const url of ["https://book.operations.internal/", `http://${address}:8088/`])
      expect((await curl(...retrying, url)).stdout).toContain("before the upgrade");
    expect((await curl(`http://${address}:8089/`)).code).toBe(connectionRefused);
    // A targeted run keeps what other resources have depended on, and leaves the DNS servers and
    // their files to the next run.
    expect((await site.up()).map(({ op, name }) => `${op} ${name}`).sort()).toEqual([
      ...["one", "two"].map((host) => `delete balancer-${host}.release-book.8089.${host}`),
      ...["dns-one", "dns-two", "one", "two"].map((name) => `update ${name}`),
    ]);
  },
);

test("a move follows a backup that is killed during its stop", long, async () => {
  declare({ host: "one" });
  await losingNoRow("move", async () => {
    await site.on("one", `systemd-run -q --collect -u dying sh ${releasesScriptPath} book`);
    await begun("backup");
    const kill = async () => {
      await eventually("the stop", 300, async () => (await replicas()) === "0" || undefined);
      await site.on("one", "systemctl kill -s KILL dying; true");
    };
    await Promise.all([must("move", "--yes"), kill()]);
  });
  expect(await kubectl("get pods -l app.kubernetes.io/name=db -o jsonpath={..spec.nodeName}")).toBe(
    "one",
  );
});

test("the release comes back by itself after Borg is frozen during its stop", long, async () => {
  const seconds = inGate ? 30 : 600;
  const backups = async () => /release book: .*/.exec(await must("restore"))![0];
  const before = await backups();
  // Borg locks its cache after the repository, which is on the other host.
  const borg = "/usr/local/bin/borg";
  await site.on(
    "one",
    `sed -i.real '/stall_seconds/s/600/${seconds}/' ${releaseSettingsPath}
    cat >${borg} <<'END' && chmod +x ${borg}
#!/bin/sh
case $* in create*@still*) (until [ -d $HOME/.cache/borg/*/lock.exclusive ]; do sleep 0.01; done; kill -STOP $$) & ;; esac
exec /usr/bin/borg "$@"
END`,
  );
  await losingNoRow("stall", async () => {
    const backup = croft("backup", "--release", "book");
    await begun("backup");
    expect((await croft("status")).said).toMatch(
      /release book: a backup has been running for \d+ seconds?, started on one/,
    );
    expect(await backup).toEqual({
      code: 1,
      said: expect.stringContaining(`\`borg create\` has made no progress for ${seconds} s`),
    });
  });
  expect([await leases(), await backups()]).toEqual(["", before]);
  await site.on("one", `rm ${borg}; mv ${releaseSettingsPath}.real ${releaseSettingsPath}`);
  await must("backup", "--release", "book");
  expect(await site.preview()).toEqual([]);
});

suiteTest(
  "a migration that fails twice is rolled back to the data before the first attempt",
  long,
  async () => {
    const expected = await rows("before the migration");
    const converted = () =>
      site.on("one", "find /srv/croft-local/book/rows/data -name converted | wc -l");
    declare({ host: "one", image: newImage, migration: "touch /var/lib/mysql/converted; exit 1" });
    for (let attempt = 0; attempt < 2; attempt++)
      expect(await failingUp()).toContain("npx croft rollback book");
    expect([await converted(), await leases()]).toEqual(["1\n", ""]);
    declare({ host: "one", image: newImage });
    await must("rollback", "book", "--yes");
    expect([await converted(), await rows(), await site.preview()]).toEqual(["0\n", expected, []]);
  },
);
