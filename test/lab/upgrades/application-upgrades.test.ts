/**
 * Upgrades, drills and rollbacks of a web app with MariaDB, whose versions come from Debian's
 * docker-registry. The test creates a site of one node, and removes it. Each test continues where
 * the one before has ended. Not proved here: charts, several nodes, and shared storage.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument, stringify } from "yaml";
import { parseLock, renderLock } from "#artifacts/lock";
import { twinNetwork } from "#lab/twin/plan";
import { PrivateRegistry, type PushedImage } from "../../support/private-registry";
import { book } from "../support/data-site";
import { addressIn } from "../support/own-site";
import { eventually, LabSite } from "../support/site";

const stack = "upgrades";
const { gateway } = twinNetwork(stack);
const node = addressIn(stack, 11);
const inventory = `stacks/${stack}.yaml`;
const folder = mkdtempSync(join(tmpdir(), "croft-upgrades-"));
const lock = join(folder, "lock.yaml");
const long = { timeout: 2_400_000 };

/**
 * What the copy must not do. Its targets are the original's database, the node's SSH server, and
 * the folders of the host.
 */
const confined = `python3 - <<'END'
import os, socket
for target in [("db.book.svc.cluster.local", 3306), ("${node}", 22)]:
    address = socket.gethostbyname(target[0])
    assert socket.socket().connect_ex((address, target[1])) != 0, target
assert os.listdir("/uploads") == [] and os.listdir("/media") == ["film"]
open("/uploads/copy", "w").close()
END`;
const hasRows = `MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u guest -Ne 'SELECT * FROM entries' book | grep first >/dev/null ||
  { echo "no first row with $MARIADB_PASSWORD" >&2; exit 1; }`;

function declare(image: string): void {
  const volumes = {
    "/uploads": { path: "/srv/uploads" },
    "/media": { path: "/srv/media", readOnly: true },
  };
  const app = { ...book.programs.app, image, volumes };
  const backup = {
    before: { db: "date >/var/lib/mysql/dump" },
    check: { app: confined, db: hasRows },
    volumes: { "/srv/uploads": "none" },
  };
  const text = stringify({
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
    hosts: { solo: { class: "box", address: node, mesh: "10.66.0.11" } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
    web: { domain: "lab.internal", certificates: "own" },
    backups: { to: "solo:/srv/backups", folders: ["/etc/ssh"], releases: { book: backup } },
    releases: {
      book: {
        ...book,
        expose: { port: 8088, service: "app", servicePort: 8080 },
        allow: ["writes-outside-volumes"],
        programs: { ...book.programs, app },
      },
    },
  });
  LabSite.declare(stack, `# A comment that stays.\n${text}`);
}

/** Case 40: a version that converts the data at its start, and then fails on them. */
const converting = `import os, time, pymysql
for _ in range(300):
    try:
        pymysql.connect(host="db", database="book", user="guest", password=os.environ["DATABASE_PASSWORD"]).cursor().execute(
            "ALTER TABLE entries CHANGE IF EXISTS line body TEXT")
        break
    except pymysql.Error:
        time.sleep(1)
print("converted the table as guest:" + os.environ["DATABASE_PASSWORD"], flush=True)
os.execvp("guestbook", ["guestbook"])`;

let site: LabSite;
let registry: PrivateRegistry;
let guestbook: Required<Omit<PushedImage, "created">>;

/**
 * Croft asks a registry without TLS only on the workstation itself, so images are named after this
 * way to it.
 */
const loopback = createServer((client) => {
  const upstream = connect(Number(registry.host.split(":")[1]), gateway);
  pipeline(client, upstream, client, () => undefined);
});

/** The lab's own image, from its mirror. */
async function readGuestbook(mirror: string): Promise<Required<Omit<PushedImage, "created">>> {
  const get = async (path: string) => {
    const headers = { accept: "application/vnd.oci.image.manifest.v1+json" };
    const response = await fetch(`${mirror}/v2/guestbook/${path}`, { headers });
    return Buffer.from(await response.arrayBuffer());
  };
  type Blob = { digest: string };
  const manifest = JSON.parse(String(await get("manifests/1.0.0"))) as {
    config: Blob;
    layers: Blob[];
  };
  const blob = ({ digest }: Blob) => get(`blobs/${digest}`);
  const { config } = JSON.parse(String(await blob(manifest.config))) as { config: object };
  const layers = await Promise.all(manifest.layers.map(blob));
  return {
    architecture: "amd64",
    config,
    layers: layers.map((layer) => (layer[0] === 0x1f ? gunzipSync(layer) : layer)),
  };
}

function publish(tag: string, more: object = {}): Promise<string> {
  const config = { ...guestbook.config, Labels: { version: tag }, ...more };
  return registry.pushImage("public/guestbook", tag, { ...guestbook, config });
}

beforeAll(async () => {
  declare(book.programs.app.image);
  site = await LabSite.bare(stack);
  registry = await PrivateRegistry.start(gateway, true);
  await once(loopback.listen(0, "127.0.0.1"), "listening");
  const host = `127.0.0.1:${(loopback.address() as AddressInfo).port}`;
  // The commands write to the lock file, and the lab's belongs to all its sites.
  const overlay = parseDocument(readFileSync(site.environment["CROFT_OVERLAY"]!, "utf8"));
  const { rows } = parseLock(readFileSync(String(overlay.getIn(["artifacts", "lock"])), "utf8"));
  overlay.setIn(["artifacts", "lock"], lock);
  writeFileSync(
    (site.environment["CROFT_OVERLAY"] = join(folder, "overlay.yaml")),
    String(overlay),
  );

  guestbook = await readGuestbook(String(overlay.getIn(["artifacts", "mirror", "registry"])));
  const name = `${host}/public/guestbook`;
  const row = { name, version: "1.0.0", source: `${name}:1.0.0`, sha256: await publish("1.0.0") };
  writeFileSync(lock, renderLock([...rows, { ...row, architecture: "amd64" }]));
  const hosts = `/etc/containerd/certs.d/${host}`;
  await site.on(
    "solo",
    `mkdir -p ${hosts} /srv/media /srv/uploads && touch /srv/media/film /srv/uploads/photo &&
    echo 'server = "http://${registry.host}"' >${hosts}/hosts.toml`,
  );
  declare(row.source);
  await site.up();
  // Writes the kubeconfig.
  await site.lab("env");
}, long.timeout);

afterAll(async () => {
  loopback.close();
  await registry?.stop();
  await LabSite.remove(stack);
  rmSync(folder, { recursive: true });
});

const croftLine = (line: string) => ["dist/program/croft.js", ...line.split(" "), "--stack", stack];

/** @returns all that it prints */
async function expectExit(code: number, program: string, args: readonly string[]): Promise<string> {
  const done = await site.run(program, args, 1500);
  const said = done.stdout + done.stderr;
  expect(Math.min(done.code, 1), said).toBe(code);
  return said;
}
const croft = (line: string, code = 0) => expectExit(code, "node", croftLine(line));
const upLine = ["up", "--yes", "--skip-preview", "--non-interactive"];
const status = async () => (await site.run("node", croftLine("status"))).stdout;

/** Kills a command and all its children, as a crash of the workstation would. */
async function kill(
  program: string,
  args: string[],
  isTime: (said: string) => Promise<boolean> | boolean,
) {
  const child = spawn(program, args, { env: site.environment, detached: true });
  const ended = once(child, "exit");
  let said = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text: Buffer) => (said += String(text)));
  await eventually("the time to kill it", 900, async () => {
    expect(child.exitCode, said).toBeNull();
    return (await isTime(said)) || undefined;
  });
  process.kill(-child.pid!, "SIGKILL");
  await ended;
  // Releases the lock of a dead engine.
  await site.run("pulumi", ["cancel", "--yes"]);
}

const kubectl = (args: string) => site.on("workstation", `kubectl -n book ${args}`);
const pods = () => kubectl("get pods -o jsonpath='{..metadata.uid} {..restartCount}'");
const runningTag = async () =>
  /:([\d.]+)@/.exec(await kubectl("get deployment app -o jsonpath={..containers[0].image}"))![1];
const archives = async () =>
  (
    await site.on(
      "solo",
      "BORG_PASSCOMMAND='cat /etc/borgmatic/croft/passphrase' HOME=/var/lib/croft/backups borg list --lock-wait 600 --short --glob-archives 'release@book@*' /srv/backups/solo",
    )
  )
    .replace(/@[^@]*Z/g, "")
    .split("\n")
    .slice(0, -1);
const leftovers = async () =>
  (await kubectl("get namespaces -l croft.internal/drill -o name")) +
  (await site.on("solo", "ls /srv/croft/volumes | grep drill || :"));

const request = (...more: string[]) =>
  site.run("curl", [
    ...["-skf", "--noproxy", "*", "--max-time", "30", ...more],
    ...["--resolve", `book.lab.internal:443:${node}`, "https://book.lab.internal/"],
  ]);

async function rows(line?: string): Promise<string[]> {
  const first = await request("--retry", "90", "--retry-delay", "2", "--retry-all-errors");
  const { code, stdout } = line === undefined ? first : await request("--data-binary", line);
  expect(code).toBe(0);
  return stdout.split("\n").slice(1, -1);
}

/**
 * Adds a row every second while the work is done.
 * @returns the rows that the application has confirmed, and the number of others
 */
async function whileWriting(word: string, work: () => Promise<void>) {
  const result = { confirmed: [] as string[], refused: 0 };
  let isDone = false;
  const writer = eventually("the end of the work", 2400, async () => {
    const line = `${word} ${result.confirmed.length + result.refused}`;
    if ((await request("--data-binary", line)).code === 0) result.confirmed.push(line);
    else result.refused += 1;
    return isDone || undefined;
  });
  await work().finally(() => (isDone = true));
  await writer;
  return result;
}

test(
  "an unknown release, and one without a backup, get an error that says what to do",
  long,
  async () => {
    expect(await rows("first")).toEqual(["first"]);
    for (const command of ["drill", "rollback"])
      expect(await croft(`${command} bok`, 1)).toBe(
        "there is no release bok; did you mean book?\n",
      );
    expect(await croft("drill book", 1)).toBe(
      "book has no backup yet; make one with `npx croft backup --release book --stack upgrades`\n",
    );
    expect(await croft("rollback book", 1)).toContain(
      "book has no backup yet, so there is nothing to go back to",
    );
  },
);

test("the state of an older Croft leads to no backup and no restart", long, async () => {
  type Resource = {
    type: string;
    dependencies?: string[];
    inputs: Record<string, unknown>;
    outputs: Record<string, unknown>;
  };
  const state = JSON.parse((await site.run("pulumi", ["stack", "export"])).stdout) as {
    deployment: { resources: Resource[] };
  };
  const { deployment } = state;
  deployment.resources = deployment.resources
    .filter(({ type }) => !type.endsWith(":ReleaseCheck"))
    .map((resource) => ({
      ...resource,
      dependencies: resource.dependencies?.filter((urn) => !urn.includes(":ReleaseCheck::")) ?? [],
    }));
  for (const { inputs, outputs } of deployment.resources.filter(({ type }) =>
    type.endsWith(":ReleaseObjects"),
  )) {
    delete inputs["versions"];
    delete inputs["upgrade"];
    delete outputs["applied"];
  }
  writeFileSync(join(folder, "state.json"), JSON.stringify(state));
  await expectExit(0, "pulumi", ["stack", "import", "--file", join(folder, "state.json")]);
  const before = await pods();
  const steps = await site.up();
  expect(steps.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    "croft:releases:ReleaseCheck releases-book",
  ]);
  expect([await pods(), await archives()]).toEqual([before, []]);
});

test(
  "`update` takes what `outdated` lists, and the preview says it in one line",
  long,
  async () => {
    await publish("1.1.0");
    const { stdout } = await site.run("node", croftLine("outdated book/app"));
    expect(stdout).toMatch(/book\/app .*1\.0\.0 +-> 1\.1\.0/);
    const before = readFileSync(inventory, "utf8");
    expect(await croft("update book/app --to 9.9.9", 1)).toMatch(/Nothing was changed.*9\.9\.9/s);
    expect(readFileSync(inventory, "utf8")).toBe(before);
    await croft("update book/app");
    expect(readFileSync(inventory, "utf8")).toBe(
      before.replace("guestbook:1.0.0", "guestbook:1.1.0"),
    );
    const { remarks } = await site.previewWithRemarks();
    expect(remarks.map(({ text }) => text)).toContain(
      "book: app 1.0.0 -> 1.1.0; app, db restart; backed up first, except /srv/uploads",
    );
  },
);

test("if the backup fails, the old version starts again and the run stops", long, async () => {
  const borg = "/usr/local/bin/borg";
  await site.on(
    "solo",
    `printf '%s\\n' '#!/bin/sh' 'case $* in create*Z@upgrade*) echo "No space left on device" >&2; exit 2 ;; esac' 'exec /usr/bin/borg "$@"' >${borg}
    chmod +x ${borg}`,
  );
  const said = await expectExit(1, "pulumi", upLine).finally(() => site.on("solo", `rm ${borg}`));
  expect(said).toMatch(
    /book was not upgraded.*No space left on device.*`allow: \[upgrade-without-backup\]`/s,
  );
  expect([await rows(), await runningTag()]).toEqual([["first"], "1.0.0"]);
});

test(
  "a good upgrade that is killed while the release is stopped ends when it is run again",
  long,
  async () => {
    const { confirmed } = await whileWriting("good", async () => {
      await kill(
        "pulumi",
        upLine,
        async () => (await kubectl("get deployment db -o jsonpath={.spec.replicas}")) === "0",
      );
      await site.up();
    });
    expect(await rows()).toEqual(expect.arrayContaining(confirmed));
    expect(await runningTag()).toBe("1.1.0");
    expect((await archives()).at(-1)).toBe("release@book@upgrade");
    // If the killed run has completed a backup too, the next nightly backup makes that an ordinary
    // one.
    await croft("backup --release book");
    expect((await archives()).filter((name) => name !== "release@book")).toEqual([
      "release@book@upgrade",
    ]);
    expect(await kubectl("get deployments,configmaps -o yaml")).not.toMatch(
      /internal\/held|book\.upgrade/,
    );
    expect(await site.preview()).toEqual([]);
  },
);

test("a drill without room for its copy says how much it needs", long, async () => {
  const place = "/srv/croft/volumes/drill--book";
  await site.on("solo", `mkdir ${place} && mount -t tmpfs -o size=2m small ${place}`);
  const said = await croft("drill book", 1).finally(() =>
    site.on("solo", `umount ${place} && rmdir ${place}`),
  );
  expect(said).toMatch(/the backup needs \d+ MiB .* has \d MiB free; make room/);
});

test(
  "a drill proves the backup in a copy that reaches nothing else, and the status says when",
  long,
  async () => {
    const before = await pods();
    const said = await croft("drill book");
    expect(said).toContain("The copy of https://book.lab.internal gives status 200.");
    expect(said).toContain("Running `check` in app.");
    expect([await pods(), await leftovers(), await site.on("solo", "ls /srv/uploads")]).toEqual([
      before,
      "",
      "photo\n",
    ]);
    const report = await status();
    expect(report).toMatch(/last drill passed: book \d+ (second|minute)s? ago/);
    expect(report).not.toContain("drill has failed");
    // The same targets are within the original's reach, so the check can fail.
    const reach = `python3 -c 'import socket; [socket.create_connection(to, 5) for to in [("db.book.svc.cluster.local", 3306), ("${node}", 22)]]'`;
    await kubectl(`exec deployment/app -c app -- ${reach}`);
  },
);

test(
  "a drill catches a bad version while the original serves, also after it was killed",
  long,
  async () => {
    await publish("1.2.0", { Entrypoint: ["python3", "-c", converting] });
    await croft("update book/app");
    const { confirmed, refused } = await whileWriting("drill", async () => {
      await kill(
        "node",
        croftLine("drill book"),
        async () => (await kubectl("-n drill--book get pods -o name")) !== "",
      );
      expect(await status()).toContain("a drill is running, or was interrupted");
      const said = await croft("drill book", 1);
      expect(said).toContain("with app 1.1.0 -> 1.2.0.");
      expect(said).toContain(
        "book: the drill has failed: the copy of https://book.lab.internal gives error 503",
      );
    });
    expect([refused, await leftovers(), await runningTag()]).toEqual([0, "", "1.1.0"]);
    expect(await rows()).toEqual(expect.arrayContaining(confirmed));
  },
);

let expected: string[];

test("the bad version fails `pulumi up`, with its log and the way back", long, async () => {
  const before = await rows();
  const password = await kubectl("exec deployment/db -c db -- sh -c 'echo $MARIADB_PASSWORD'");
  const { confirmed } = await whileWriting("bad", async () => {
    const said = await expectExit(1, "pulumi", upLine);
    expect(said).toContain(
      "the upgrade of book (app 1.1.0 -> 1.2.0) has failed: https://book.lab.internal gives error 503",
    );
    expect(said).toMatch(
      /Last log lines of app:.*converted the table as guest:\[masked\].* 503 .*`npx croft rollback book --stack upgrades`/s,
    );
    expect(said).not.toContain(password.trim());
  });
  expect(confirmed.length).toBeGreaterThan(0);
  expected = [...before, ...confirmed];
  expect((await site.preview()).map(({ kind }) => kind)).toEqual(["croft:releases:ReleaseCheck"]);
});

test(
  "a rollback asks, survives a kill, loses no row, and leaves an empty preview",
  long,
  async () => {
    // As `croft lock` does with a tag that no inventory uses.
    const locked = parseLock(readFileSync(lock, "utf8")).rows;
    const isOld = ({ name, version }: (typeof locked)[0]) =>
      name.endsWith("/public/guestbook") && version === "1.1.0";
    writeFileSync(lock, renderLock(locked.filter((row) => !isOld(row))));
    expect(await croft("rollback book", 1)).toMatch(
      /It sets aside the last \d+ \w+, in which \d+ files with .* changed.*app 1\.2\.0 -> 1\.1\.0.*Nothing was changed/s,
    );
    await kill("node", croftLine("rollback book --yes"), (said) =>
      said.includes("Running `pulumi up`"),
    );
    const said = await croft("rollback book --yes");
    expect(said).toMatch(/An interrupted rollback has restored the data.*book: rolled back/s);
    expect(await rows()).toEqual(expect.arrayContaining(expected));
    expect(await runningTag()).toBe("1.1.0");
    expect(readFileSync(inventory, "utf8")).toMatch(
      /^# A comment that stays.*guestbook:1\.1\.0\n/s,
    );
    expect(parseLock(readFileSync(lock, "utf8")).rows).toEqual(locked);
    expect(await site.preview()).toEqual([]);

    const later = await rows("after the rollback");
    expect(await croft("rollback book --yes")).toContain("already runs the versions");
    expect(await rows()).toEqual(later);
  },
);

test("a drill catches a backup that lacks the data, and one that is damaged", long, async () => {
  const sql = `MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u guest -e "DELETE FROM entries" book`;
  await kubectl(`exec deployment/db -c db -- sh -c '${sql}'`);
  await site.on(
    "solo",
    "head -c 30M /dev/urandom >/srv/croft/volumes/book/db-var-lib-mysql/data/noise",
  );
  await croft("backup --release book");
  expect(await croft("drill book", 1)).toContain(
    "the drill has failed: `check` has failed in db: no first row with [masked]",
  );

  // The segment with that file is the largest by far.
  await site.on(
    "solo",
    "dd if=/dev/zero bs=1M seek=10 count=1 conv=notrunc of=$(ls -S /srv/backups/solo/data/*/* | head -n 1)",
  );
  expect(await croft("drill book", 1)).toContain(
    "the drill has failed: the backup cannot be unpacked: the repository has damaged data in db-var-lib-mysql/noise",
  );
  expect(await status()).toContain(
    "release book: its last drill has failed: the backup cannot be unpacked",
  );
  expect(await leftovers()).toBe("");
});
