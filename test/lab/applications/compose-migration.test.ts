/**
 * Follows docs/start/migrating-from-compose.md on a machine that is the old one and becomes the
 * site that `init` writes, and goes back again. The test creates this twin, and removes it. It
 * prints figures for docs/developers/benchmarks.md. Not proved here: Docker itself. podman runs the
 * old containers, and apt gets empty packages with the names and conflicts of Docker's.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { parseDocument, stringify } from "yaml";
import { printFigures } from "#bench/figures";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { projectRoot, stackPaths } from "#lab/paths";
import { declareInitSite } from "../support/init-site";
import { mirrorRegistry, nameOldMachine } from "../support/old-machine";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "moving";
const paths = stackPaths(projectRoot(), stack);
const address = addressIn(stack, 11);

const password = "of-the-old-machine";
const name = "guests.home.internal";
const services = {
  app: {
    image: applicationRecipes.guestbook.image,
    ports: ["8080:8080"],
    restart: "always",
    depends_on: ["migrate"],
    labels: ["traefik.enable=true", `traefik.http.routers.guests.rule=Host(\`${name}\`)`],
    environment: [
      "DATABASE_HOST=db",
      "DATABASE_NAME=book",
      "DATABASE_USER=guest",
      `DATABASE_PASSWORD=${password}`,
    ],
  },
  db: {
    image: applicationRecipes.mariadb.image,
    command: "--innodb-log-file-size=8M",
    volumes: ["./db:/var/lib/mysql"],
    environment: [
      "MARIADB_RANDOM_ROOT_PASSWORD=1",
      "MARIADB_DATABASE=book",
      "MARIADB_USER=guest",
      `MARIADB_PASSWORD=${password}`,
    ],
  },
  // Nothing waits for its end.
  migrate: {
    image: applicationRecipes.mariadb.image,
    restart: "on-failure",
    command: [
      "sh",
      "-c",
      "until mariadb -h db -u guest -e 'CREATE TABLE IF NOT EXISTS migrated AS SELECT 7 AS version' book; do sleep 1; done",
    ],
    environment: [`MYSQL_PWD=${password}`],
  },
};
const sql = (text: string) =>
  `MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u guest -N -e "${text}" book`;
const backups = {
  wiki: { before: { db: `${sql("SELECT line FROM entries")} >/var/lib/mysql/dump` } },
};

/** @see github.com/docker/containerd-packaging, debian/control */
const dockerPackages = {
  "containerd.io": ["Provides", "Conflicts", "Replaces"].map(
    (field) => `${field}: containerd, runc`,
  ),
  "docker-ce": ["Depends: containerd.io"],
};
const APT = "DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends";
const INSTALL_DOCKER = `${APT} install /opt/containerd.io.deb /opt/docker-ce.deb`;

const volume = "/srv/croft-local/wiki/db-var-lib-mysql/data";
const folder = mkdtempSync(join(tmpdir(), "croft-moving-"));
const [file, root] = [join(folder, "docker-compose.yml"), join(folder, "root.pem")];
const oldPage = [`http://${address}:8080/`];
const newPage = ["--cacert", root, "--resolve", `${name}:443:${address}`, `https://${name}/`];
const long = { timeout: 2_400_000 };

let site: LabSite;
beforeAll(async () => {
  declareInitSite(stack, { machines: ["solo"], edits: { "web.domain": "home.internal" } });
  site = await LabSite.bare(stack);
  nameOldMachine(site, stack, address, folder);
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

let failed = false;
beforeEach(({ skip, onTestFailed }) => {
  skip(failed, "each step needs those before it");
  onTestFailed(() => void (failed = true));
});

const on = (text: string) => site.on("solo", `set -e; ${text}`);
const since = (begin: number) => (Date.now() - begin) / 1000;

/** Everything that a command prints. It must exit as `outcome` says. */
async function said(outcome: "done" | "refused", program: string, ...args: readonly string[]) {
  const { code, stdout, stderr } = await site.run(program, [...args, "--stack", stack], 900);
  expect(code === 0 ? "done" : "refused", (stdout + stderr).slice(-4000)).toBe(outcome);
  return stdout + stderr;
}
const croft = (outcome: "done" | "refused", ...args: readonly string[]) =>
  said(outcome, "node", "dist/program/croft.js", ...args);
const copy = ["import", "--data", "old:/srv/wiki/db", "wiki:/var/lib/mysql"];
const copied = (text: string) => Number(/^Copied (\d+) file/m.exec(text)?.[1]);

async function curl(...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await site.run("curl", ["-sS", "--max-time", "20", ...args]);
  return stdout + stderr;
}
async function expectWebApp(page: readonly string[], ...lines: readonly string[]): Promise<void> {
  const text = ["Guestbook", ...lines, ""].join("\n");
  await expect.poll(() => curl(...page), { timeout: 180_000, interval: 500 }).toBe(text);
}
async function sign(page: readonly string[], line: string): Promise<void> {
  expect(await curl("--data-binary", line, ...page)).toContain(`\n${line}\n`);
}

/** Starts the file's two servers, in the host's network. */
async function composeUp(): Promise<void> {
  const start = (service: keyof typeof services, option: string) =>
    [
      `podman run -d --name ${service} --net=host --cgroups=disabled --tls-verify=false ${option}`,
      ...services[service].environment.map((variable) => `-e ${variable}`),
      services[service].image.replace(/^[^/]+/, mirrorRegistry(stack).host),
    ].join(" ");
  await on(`${start("db", "-v /srv/wiki/db:/var/lib/mysql")} ${services.db.command}
    ${start("app", "--add-host db:127.0.0.1")}`);
}
const composeDown = () => on("podman stop -t 60 app db; podman rm app db");

async function reboot(): Promise<void> {
  await site.lab("fault", "crash", "solo");
  await site.lab("fault", "start", "solo");
}

test("the file becomes a release, unless two containers publish one port", long, async () => {
  const args = ["import", file, "--from", "old:/srv/wiki"];
  const db = { ...services.db, ports: ["8080:3306"] };
  writeFileSync(file, stringify({ services: { ...services, db } }));
  expect(await croft("refused", ...args)).toContain("8080");
  writeFileSync(file, stringify({ services }));
  const report = await croft("done", ...args);
  expect(report).toContain(copy.join(" "));
  expect(report).toContain(`is kept for the home network, at http://${address}:8080.`);
  const inventory = parseDocument(readFileSync(`stacks/${stack}.yaml`, "utf8"));
  inventory.setIn(["backups", "releases"], backups);
  LabSite.declare(stack, String(inventory));
  // As `npx croft lock`. It also gives the mirror the images that podman pulls.
  await site.lab("hosts");
  for (const path of [`stacks/${stack}.yaml`, paths.config])
    expect(readFileSync(path, "utf8")).not.toContain(password);
});

test("Croft refuses the machine while it has Docker's packages", long, async () => {
  for (const [name, relations] of Object.entries(dockerPackages)) {
    const control = [`Package: ${name}`, "Version: 1", "Architecture: all", ...relations];
    await on(`mkdir -p /opt/${name}/DEBIAN
      echo '${control.join("\n")}\nMaintainer: lab\nDescription: stand-in' >/opt/${name}/DEBIAN/control
      dpkg-deb --build /opt/${name}`);
  }
  await on(`apt-get -q update; ${INSTALL_DOCKER} podman crun rsync; mkdir -p /srv/wiki/db`);
  await composeUp();
  await expectWebApp(oldPage);
  await sign(oldPage, "early");
  expect(await said("refused", "pulumi", "preview", "--non-interactive")).toMatch(
    /solo has .*containerd\.io.*which apt would remove.*docs\/start\/migrating-from-compose\.md/,
  );
});

test("data larger than the free space are refused", async () => {
  await on("mkdir -p /srv/croft-local; mount -t tmpfs -o size=1M none /srv/croft-local");
  expect(await croft("refused", ...copy)).toContain(`solo:${volume} has 1.0 MiB free`);
  expect(await on("ls -A /srv/croft-local; umount /srv/croft-local")).toBe("");
});

const figures = { size: "", secondCopy: 0, migration: 0 };

test("the application is migrated, with what was written after the first copy", long, async () => {
  const first = await croft("done", ...copy);
  figures.size = /has (\S+ \w+),/.exec(first)![1]!;
  await sign(oldPage, "late");

  const stopped = Date.now();
  await composeDown();
  const copying = Date.now();
  const second = await croft("done", ...copy, "--yes");
  figures.secondCopy = since(copying);
  expect(copied(second), first + second).toBeLessThan(copied(first) / 2);
  const files = (path: string) => on(`cd ${path}; find . -printf '%p %U:%G %m %T@\\n' | sort`);
  expect(await files(volume)).toBe(await files("/srv/wiki/db"));

  await on(`${APT} purge docker-ce containerd.io; rm -f /etc/cni/net.d/87-podman-bridge.conflist`);
  await reboot();
  await site.up();
  writeFileSync(root, `${await site.output("webAuthority")}\n`);
  await expectWebApp(newPage, "early", "late");
  figures.migration = since(stopped);
});

test("the application still answers at its published port", long, async () => {
  await expectWebApp(oldPage, "early", "late");
});

test("the one-shot service has run to its end, and is not restarted", async () => {
  const kubectl = (args: string) =>
    on(`kubectl --kubeconfig /etc/kubernetes/admin.conf -n wiki ${args}`);
  expect(
    await kubectl(`exec deployment/db -- sh -c '${sql("SELECT version FROM migrated")}'`),
  ).toBe("7\n");
  expect(await kubectl("get deployments -o jsonpath='{.items[*].metadata.name}'")).toBe("app db");
  expect(await kubectl("get pods -o jsonpath='{..initContainerStatuses[*].name}'")).toContain(
    "migrate",
  );
});

test("a copy into the running release asks first, and holds it still", long, async () => {
  await sign(newPage, "on trial");
  expect(await croft("refused", ...copy)).toContain("will be overwritten");
  await expectWebApp(newPage, "early", "late", "on trial");
  const begin = Date.now();
  expect(await croft("done", ...copy, "--yes")).toMatch(/is stopped[^]*Copied[^]*starts again/);
  await expectWebApp(newPage, "early", "late");
  printFigures(`Seconds of downtime, with ${figures.size} in MariaDB`, [
    ["a migration on the same machine", figures.migration],
    ["of that, the second copy", figures.secondCopy],
    ["a repeated copy on a running site", since(begin)],
  ]);
  await sign(newPage, "moved");
});

test("it is damaged, and comes back from its own backup", long, async () => {
  await croft("done", "backup", "--release", "wiki");
  await on(`rm ${volume}/dump
    kubectl --kubeconfig /etc/kubernetes/admin.conf -n wiki exec deployment/db -- sh -c '${sql("DROP TABLE entries")}'`);
  await expectWebApp(newPage);
  await croft("done", "restore", "--release", "wiki", "--yes");
  await expectWebApp(newPage, "early", "late", "moved");
  expect(await on(`cat ${volume}/dump`)).toBe("early\nlate\nmoved\n");
  expect(await site.preview()).toEqual([]);
});

test("the way back leads to the old data, or takes the new ones along", long, async () => {
  await said("done", "pulumi", "destroy", "--yes", "--skip-preview", "--non-interactive");
  await reboot();
  await on(INSTALL_DOCKER);
  await composeUp();
  await expectWebApp(oldPage, "early", "late");

  await composeDown();
  await on(
    /^sudo cp -a[^`]*/m.exec(readFileSync("docs/start/migrating-from-compose.md", "utf8"))![0],
  );
  await composeUp();
  await expectWebApp(oldPage, "early", "late", "moved");
});
