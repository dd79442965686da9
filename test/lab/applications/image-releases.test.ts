/**
 * Releases from images, with an ingress route, volumes and secrets. Not proved here: devices, a
 * host's network, and NFS.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { generatedSecret } from "#components/releases/secrets/secrets";
import { counter, labImage, pageOf, withReleases } from "../support/images";
import { found } from "../support/secrets";
import { eventually, LabSite } from "../support/site";
import { statusOf } from "../support/status";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const [first, second] = ["first-Open-Sesame", "second-Open-Sesame"];

const shell = { image: labImage("flannel"), entrypoint: ["sh", "-c"], memory: "64Mi" };
const idle = (onEnd: string) => `trap '${onEnd}; exit' TERM; sleep infinity & wait`;
const releases = {
  diary: {
    page: { name: "diary", port: 8080 },
    secrets: { word: "given", key: "generated" },
    programs: {
      diary: { ...counter, environment: { ...counter.environment, GREETING: "<$(secret:word)>" } },
      beside: { ...shell, command: [idle("true")], network: "diary" },
      confined: {
        ...shell,
        command: [idle("true")],
        capabilities: { drop: ["ALL"], add: ["NET_ADMIN"] },
        readOnlyRoot: true,
        tmpfs: { "/scratch": "8Mi", "/dev/shm": "16Mi" },
        healthcheck: ["test", "!", "-e", "/scratch/ill"],
      },
      // Like a database, it takes its time to end.
      db: {
        ...shell,
        command: [`echo start >>/data/log; ${idle("sleep 12; echo end >>/data/log")}`],
        user: 1234,
        files: { "/etc/diary/key": "key=$(secret:key)" },
        volumes: { "/data": "1Gi", "/films": { path: "/srv/home/diary-films" } },
      },
    },
  },
  guests: {
    namespace: "visits",
    chart: "charts/visits",
    secrets: { key: "generated" },
    values: { greeting: "<$(secret:key)>", nodePort: 30081, replicas: 1 },
    page: { name: "guests", service: "guests", port: 80 },
  },
};

let site: LabSite;
let keys: Record<"diary" | "guests", string>;
/** All that Pulumi has printed. */
let said = "";
const run = (text: string) => site.on("workstation", text);
const kubectl = (argv: string) => run(`kubectl -n diary ${argv}`);
const inDb = (text: string) => kubectl(`exec deployment/db -c db -- bash -c '${text}'`);
const log = () => site.on("node1", "cat /srv/home/volumes/diary/db-data/data/log");
const visit = (page: string) => Number(/<b>(\d+)/.exec(page)?.[1]);

async function pulumi(argv: string, succeeds = true): Promise<string> {
  const { code, stdout, stderr } = await site.run(
    "pulumi",
    [...argv.split(" "), "--non-interactive"],
    1100,
  );
  said += stdout + stderr;
  expect(code === 0, (stdout + stderr).slice(-4000)).toBe(succeeds);
  return stdout + stderr;
}
const up = () => pulumi("up --yes --skip-preview --diff");

beforeAll(async () => {
  site = await LabSite.open();
  await site.on("node1", "rm -rf /srv/home/volumes/diary /srv/home/diary-films");
  const seed = (await run("pulumi config get croft:secretSeed")).trim();
  keys = {
    diary: generatedSecret(seed, "diary.key"),
    guests: generatedSecret(seed, "guests.key"),
  };
  writeFileSync(inventory, withReleases(before, releases));
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.run("pulumi", ["config", "rm", "croft:diary.word"]);
  await site.up();
  expect(await kubectl("get deployments,services,secrets -o name")).toBe("");
  await site.on("node1", "rm -rf /srv/home/diary-films");
});

test("a missing password is refused with the command that sets it", async () => {
  const command = "secret set diary.word";
  expect(await pulumi("preview", false)).toContain(`run "npx croft ${command}"`);
  said += await run(`echo ${first} | node dist/program/croft.js ${command} --stack lab 2>&1`);
});

test("secrets arrive as a variable, a file, a chart's value and its Secret", async () => {
  await up();
  expect(await site.preview()).toEqual([]);
  expect(await pageOf(site, "diary")).toContain(`<${first}>`);
  expect(await inDb("cat /etc/diary/key")).toBe(`key=${keys.diary}`);
  expect(await pageOf(site, "guests")).toContain(`<${keys.guests}>`);
  expect(await run("kubectl -n visits get secret guests-secrets -o jsonpath={.data.key}")).toBe(
    btoa(keys.guests),
  );
});

test("containers reach each other by name, also one without ports that shares a network", async () => {
  for (const name of ["diary", "beside"])
    expect(
      await inDb(
        `exec 3<>/dev/tcp/${name}/8080; printf "GET /livez HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3`,
      ),
    ).toContain("200 OK");
});

test("the status probes the web apps over HTTPS", async () => {
  const { layers, problems } = await statusOf(site);
  expect(layers, problems.join("\n")).toMatchObject({
    pages: {
      state: "ok",
      summary: expect.stringMatching(/^([2-9]) of \1 web apps answering/) as unknown,
    },
    certificates: { state: "ok" },
  });
});

test("a container is confined as declared, and ready only while its health check passes", async () => {
  const inside = (text: string) => kubectl(`exec deployment/confined -- sh -c '${text}'`);
  const available = (is: boolean) =>
    kubectl(`wait deployment/confined --for=condition=Available=${is} --timeout=90s`);
  // NET_ADMIN is bit 12.
  expect(await inside("grep CapEff /proc/1/status")).toContain("0000000000001000");
  expect(await inside("! touch /file 2>&1")).toContain("Read-only file system");
  expect(await inside("df -m --output=fstype,size /scratch /dev/shm")).toMatch(
    /tmpfs +8\ntmpfs +16\n/,
  );
  await inside("touch /scratch/ill");
  await available(false);
  await inside("rm /scratch/ill");
  await available(true);
});

test("a new folder is on the shared files, and belongs to the container's user", async () => {
  await inDb("touch /films/one");
  for (const node of ["node1", "node2"])
    expect((await site.on(node, "stat -c %u /srv/home/diary-films/one")).trim()).toBe("1234");
});

test("the successor of a pod does not start while that still writes", async () => {
  await kubectl("delete pod -l app.kubernetes.io/name=db");
  await eventually("a second start", 180, async () => (await log()).match(/start/g)?.[1]);
  expect(await log()).toBe("start\nend\nstart\n");
});

test("drift is shown and repaired, and a new secret restarts only its container, which keeps its data", async () => {
  const count = visit(await pageOf(site, "diary"));
  await kubectl("delete service db");
  await kubectl(`patch secret diary-environment -p '{"stringData":{"GREETING":"by hand"}}'`);
  await run("kubectl -n visits set env deployment/guests GREETING=other");
  await pulumi(`config set --secret croft:diary.word ${second}`);
  const shown = await pulumi("preview --diff");
  for (const object of [
    "Service diary/db",
    "Secret diary/diary-environment",
    "Deployment visits/guests",
  ])
    expect(shown).toContain(object);
  await up();
  const page = await pageOf(site, "diary");
  expect(page).toContain(`<${second}>`);
  expect(visit(page)).toBeGreaterThan(count);
  expect(await log()).toBe("start\nend\nstart\n");
  expect(await site.preview()).toEqual([]);
});

test("no password is in Pulumi's output, the state, or a list of processes", async () => {
  await pulumi("stack export");
  for (const node of ["node1", "node2", "node3"]) said += await site.on(node, "ps -eww -o args");
  const passwords = [first, second, ...Object.values(keys)];
  const encoded = [...passwords, `<${first}>`, `<${second}>`, `key=${keys.diary}`].map(btoa);
  expect(found([...passwords, ...encoded], said)).toEqual([]);
});
