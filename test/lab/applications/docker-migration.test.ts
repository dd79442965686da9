/**
 * Follows docs/start/migrating-from-compose.md with Miniflux and PostgreSQL, which run under
 * Debian's Docker and Docker Compose on the machine that then becomes the site. The test creates
 * this twin, and removes it with Docker's containers and volumes. Not proved here: the packages of
 * docker.com, and without the internet the official images.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { parseDocument, stringify } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { unpackCondaPackage } from "#lab/toolchain/conda-forge";
import { twinNetwork } from "#lab/twin/plan";
import { withBrowser } from "../support/browser";
import { FeedServer } from "../support/feed-server";
import { mirrorRegistry, nameOldMachine } from "../support/old-machine";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "docker";
const { gateway } = twinNetwork(stack);
const address = addressIn(stack, 11);
const domain = "home.internal";
const inventory = {
  site: stack,
  defaults: 2027,
  classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
  hosts: { solo: { class: "box", address, mesh: "10.66.0.11" } },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  kubernetes: { version: "v1.36.8", containerd: "2.3.9" },
  web: { domain, certificates: "own" },
};

const dockerCompose = {
  name: "docker-compose",
  version: "5.5.1",
  build: "hfc2019e_0",
  sha256: "3e0d851dd1a79de75ae7b07d4821179dac2724d870a76b207a6832670bec1bc0",
};

const { miniflux, postgres } = applicationRecipes;
const admin = { username: "admin", password: "of-the-admin" };
const reader = { username: "ada", password: "of-the-reader" };
const databasePassword = "of-the-database";

/** @see github.com/miniflux/v2, contrib/docker-compose/basic.yml */
const composeFile = `services:
  miniflux:
    image: ${miniflux.image.replace("docker.io/", "")}
    container_name: miniflux
    restart: always
    ports:
      - "80:8080"
    depends_on:
      db:
        condition: service_healthy
    environment:
      - DATABASE_URL=postgres://miniflux:${databasePassword}@db/miniflux?sslmode=disable
      - BASE_URL=http://reader.lan
      - RUN_MIGRATIONS=1
      - CREATE_ADMIN=1
      - ADMIN_USERNAME=${admin.username}
      - ADMIN_PASSWORD=${admin.password}
      - FETCHER_ALLOW_PRIVATE_NETWORKS=1 # the test's feed has a private address
    healthcheck:
      test: ["CMD", "/usr/bin/miniflux", "-healthcheck", "auto"]
  db:
    image: ${postgres.image.replace("docker.io/library/", "")}
    container_name: postgres
    restart: always
    environment:
      - POSTGRES_USER=miniflux
      - POSTGRES_PASSWORD=${databasePassword}
      - POSTGRES_DB=miniflux
    volumes:
      - miniflux-db:/var/lib/postgresql/data
    healthcheck:
      test: ["CMD", "pg_isready", "-U", "miniflux"]
      interval: 10s
      start_period: 30s
volumes:
  miniflux-db:
`;

const folder = mkdtempSync(join(tmpdir(), "croft-docker-"));
// Both Compose and the import name the project after its directory.
const project = join(folder, "miniflux");
const file = join(project, "docker-compose.yml");
const root = join(folder, "root.pem");
const oldVolume = "/var/lib/docker/volumes/miniflux_miniflux-db/_data";
const copy = ["import", "--data", `old:${oldVolume}`, "miniflux:/var/lib/postgresql/data"];

/** Where Miniflux answers, and what curl needs to get there. */
interface Endpoint {
  readonly url: string;
  readonly options: readonly string[];
}
const name = `miniflux.${domain}`;
const onDocker: Endpoint = {
  url: "http://reader.lan",
  options: ["--resolve", `reader.lan:80:${address}`],
};
const onCroft: Endpoint = {
  url: `https://${name}`,
  options: ["--resolve", `${name}:443:${address}`, "--cacert", root],
};

const APT = "DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends";
const COMPOSE = "cd /srv/miniflux; docker-compose";
/** What both Docker and Kubernetes have to say. Only one of them runs at any time. */
const DIAGNOSIS = `exec 2>&1
  ${COMPOSE} ps --all; docker-compose logs --tail 25
  journalctl --no-pager --lines 25 --unit docker --unit containerd
  export KUBECONFIG=/etc/kubernetes/admin.conf
  [ ! -f $KUBECONFIG ] || { kubectl get pods -A; kubectl -n miniflux events | tail -n 25; }
  tail -n 25 /var/log/pods/miniflux_*/*/*.log; true`;

let site: LabSite;
let feed: FeedServer | undefined;
beforeAll(async () => {
  // The mirror gets only the images that an inventory names, and Docker pulls these before the
  // import.
  const releases = { a: { image: miniflux.image }, b: { image: postgres.image } };
  LabSite.declare(stack, stringify({ ...inventory, releases }));
  site = await LabSite.bare(stack);
  LabSite.declare(stack, stringify(inventory));
  nameOldMachine(site, stack, address, folder);
  feed = await FeedServer.start(gateway, "Croft News");

  await unpackCondaPackage(dockerCompose, join(folder, "conda"));
  mkdirSync(project);
  writeFileSync(file, composeFile);
  await site.on(
    "workstation",
    `set -e -o pipefail
    tar -C ${folder}/conda -c bin/docker-compose | ssh old tar -C /usr/local -x
    tar -C ${folder} -c miniflux | ssh old tar -C /srv -x`,
  );
});
afterAll(async () => {
  feed?.stop();
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

let failed = false;
beforeEach(({ skip, onTestFailed }) => {
  skip(failed, "each step needs those before it");
  onTestFailed(async () => {
    failed = true;
    console.error(await site.on("solo", DIAGNOSIS));
  });
});

const on = (text: string) => site.on("solo", `set -e; ${text}`);

/** Everything that the command prints. It must succeed. */
async function croft(...args: readonly string[]): Promise<string> {
  const argv = ["dist/program/croft.js", ...args, "--stack", stack];
  const { code, stdout, stderr } = await site.run("node", argv);
  expect(code, stdout + stderr).toBe(0);
  return stdout + stderr;
}

/**
 * Calls Miniflux's API, which must not refuse.
 * @param request "GET /feeds"
 * @see miniflux.app/docs/api.html
 */
async function api<T>(
  at: Endpoint,
  user: typeof admin,
  request: string,
  body?: object,
): Promise<T> {
  const [method, path] = request.split(" ") as [string, string];
  const { code, stdout, stderr } = await site.run("curl", [
    ...["-sS", "--fail-with-body", "--max-time", "60", ...at.options],
    ...["--user", `${user.username}:${user.password}`, "--request", method],
    ...(body ? ["--json", JSON.stringify(body)] : []),
    `${at.url}/v1${path}`,
  ]);
  expect(code, `${request}: ${stderr}${stdout}`).toBe(0);
  return JSON.parse(stdout || "null") as T;
}

interface Entry {
  readonly id: number;
  readonly title: string;
  readonly status: string;
  readonly starred: boolean;
}

/**
 * All that the API has, with every ID and time. Only the time of the last login is left out, since
 * each call sets it.
 */
async function contents(at: Endpoint) {
  const users = await api<{ username: string }[]>(at, admin, "GET /users");
  const oldestFirst = "GET /entries?order=published_at&direction=asc";
  return {
    users: users.map((user) => ({ ...user, last_login_at: undefined })),
    categories: await api<{ title: string }[]>(at, reader, "GET /categories"),
    feeds: await api<{ id: number }[]>(at, reader, "GET /feeds"),
    entries: (await api<{ entries: Entry[] }>(at, reader, oldestFirst)).entries,
  };
}

/** Adds an entry to the feed, and has Miniflux fetch it. */
async function receive(at: Endpoint, title: string): Promise<void> {
  feed!.publish(title);
  const [subscribed] = await api<{ id: number }[]>(at, reader, "GET /feeds");
  await api(at, reader, `PUT /feeds/${subscribed!.id}/refresh`);
}

test("under Docker Compose, Miniflux gets a user, a category and a feed", async () => {
  const { origin, host } = mirrorRegistry(stack);
  const daemon = { "registry-mirrors": [origin], "insecure-registries": [host] };
  await on(`mkdir -p /etc/docker; echo '${JSON.stringify(daemon)}' >/etc/docker/daemon.json
    apt-get -q update; ${APT} install docker.io rsync
    ${COMPOSE} up --quiet-pull --wait`);

  feed!.publish("Lambing", "Shearing", "Crème brûlée");
  await api(onDocker, admin, "POST /users", reader);
  const { id } = await api<{ id: number }>(onDocker, reader, "POST /categories", { title: "Farm" });
  await api(onDocker, reader, "POST /feeds", { feed_url: feed!.url, category_id: id });
  const [first, second] = (await contents(onDocker)).entries;
  await api(onDocker, reader, "PUT /entries", { entry_ids: [first!.id], status: "read" });
  await api(onDocker, reader, `PUT /entries/${second!.id}/star`);

  expect(await contents(onDocker)).toMatchObject({
    users: [{ username: "ada" }, { username: "admin" }],
    categories: [{ title: "All" }, { title: "Farm" }],
    feeds: [{ title: "Croft News", category: { title: "Farm" } }],
    entries: [
      { title: "Lambing", status: "read", starred: false },
      { title: "Shearing", status: "unread", starred: true },
      { title: "Crème brûlée", status: "unread", starred: false },
    ],
  });
});

test("the import finds Docker's volume, names BASE_URL, and keeps the passwords out of the inventory", async () => {
  const report = await croft("import", file, "--from", "old:/srv/miniflux");
  expect(report).toContain(copy.join(" "));
  expect(report).toContain("BASE_URL");

  const imported = readFileSync(`stacks/${stack}.yaml`, "utf8");
  for (const password of [databasePassword, admin.password])
    expect(imported + report).not.toContain(password);

  // The only edit that the release gets.
  const edited = parseDocument(imported);
  const variable = ["releases", "miniflux", "programs", "miniflux", "environment", "BASE_URL"];
  expect(edited.hasIn(variable), imported).toBe(true);
  edited.setIn(variable, onCroft.url);
  LabSite.declare(stack, edited.toString());
  // As `npx croft lock`.
  await site.lab("hosts");
});

test("the preview accepts the machine while Debian's Docker runs there", async () => {
  expect(await site.preview()).not.toEqual([]);
});

/** Runs a copy whose rsync is killed before it has reached PostgreSQL's tables. */
async function breakCopy(): Promise<void> {
  const rsync = "/usr/local/bin/rsync";
  await on(`cat >${rsync} <<'END'
#!/bin/sh
case $* in *--info=progress2*) /usr/bin/rsync "$@" --exclude=/base; kill -KILL $$ ;; esac
exec /usr/bin/rsync "$@"
END
    chmod +x ${rsync}`);
  const argv = ["dist/program/croft.js", ...copy, "--yes", "--stack", stack];
  expect((await site.run("node", argv)).stderr).toContain("copying to solo");
  await on(`rm ${rsync}`);
}

test("Croft starts it only on a complete copy, which has what arrived after the first", async () => {
  await croft(...copy);
  await receive(onDocker, "Haymaking");
  const before = await contents(onDocker);
  expect(before.entries.at(-1)).toMatchObject({ title: "Haymaking" });

  await on(`${COMPOSE} stop`);
  await breakCopy();
  await on(`${APT} remove docker.io containerd`);
  await site.lab("fault", "crash", "solo");
  await site.lab("fault", "start", "solo");
  const refused = await site.run("pulumi", ["up", "--yes", "--non-interactive"], 1200);
  expect(refused.code, refused.stdout).not.toBe(0);
  expect(refused.stdout.replaceAll("'", "")).toContain(
    `may be half written, since \`npx croft ${copy.join(" ")} --stack ${stack}\` has not finished`,
  );
  const pods = "kubectl --kubeconfig /etc/kubernetes/admin.conf -n miniflux get pods -o name";
  expect(await on(pods)).toBe("");
  await croft(...copy, "--yes");
  await site.up();

  writeFileSync(root, `${await site.output("webAuthority")}\n`);
  await expect.poll(() => contents(onCroft), { timeout: 60_000, interval: 2000 }).toEqual(before);
  // The way back is still open.
  expect(await on(`cat ${oldVolume}/PG_VERSION`)).toBe("17\n");
});

// Broken by: installing only the packages that are missing. These two came as Docker's
// dependencies.
test("`apt autoremove` does not take runc and iptables from the node", async () => {
  expect(await on("apt-mark showauto runc iptables")).toBe("");
});

test("the next preview is empty", async () => {
  expect(await site.preview()).toEqual([]);
});

test("Miniflux goes on fetching its feed, and a browser logs in through Traefik and shows it", async () => {
  await receive(onCroft, "Harvest");
  await withBrowser({ domain, address, authority: readFileSync(root, "utf8") }, async (page) => {
    await page.goto(onCroft.url);
    await page.getByLabel("Username").fill(reader.username);
    await page.getByLabel("Password").fill(reader.password);
    await page.getByRole("button", { name: "Login" }).click();
    await page.waitForURL(`${onCroft.url}/unread`);
    const titles = await page.locator(".item-title").allInnerTexts();
    expect(titles.map((title) => title.trim())).toEqual([
      "Shearing",
      "Crème brûlée",
      "Haymaking",
      "Harvest",
    ]);

    // Miniflux tells its clients the address from BASE_URL.
    await page.goto(`${onCroft.url}/keys`);
    expect(await page.innerText("main")).toContain(`${onCroft.url}/v1/`);
  });
});
