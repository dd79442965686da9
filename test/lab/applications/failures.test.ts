/**
 * Edits of single releases on the site that `init` writes, and what Croft says when they are wrong.
 * Each test begins with the working inventory, and follows the advice that it gets.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { counter } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { addressIn } from "../support/own-site";
import { eventually, LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "failures";
const { image } = guestbook.programs.guestbook;
const book = { ...guestbook, page: { name: "book", service: "guestbook", port: 8080 } };
const shell = (script: string) => ({ image, stopTimeout: "1s", entrypoint: ["sh", "-c", script] });
const serve = (address = "0.0.0.0") =>
  `{ trap exit TERM; python3 -um http.server -b ${address} -d /tmp 8000 & wait; }`;
const server = (name: string, more: object = {}) => ({
  ...shell(serve()),
  page: { name, port: 8000 },
  ...more,
});
/** A test would end at its own timeout if a run waited for this one. */
const patient = { timeout: "60m" };

/** @param edits by path below `releases` */
function declare(edits: Readonly<Record<string, unknown>> = {}): void {
  const releases = Object.entries({ book, files: server("files"), ...edits });
  const paths = releases.map(([path, value]) => [`releases.${path}`, value] as const);
  declareInitSite(stack, { edits: Object.fromEntries(paths) });
}

let site: LabSite;
const { croft, croftLine, must, rows } = bookOn(() => site, stack);
beforeAll(async () => {
  declare();
  site = await LabSite.raise(stack);
  await rows("first");
});
afterAll(() => LabSite.remove(stack));

async function failure(...args: string[]): Promise<string> {
  const { code, said } = await croft(...args);
  expect(code, said).toBe(1);
  return said;
}

/** Runs the last `npx croft up` that an output names. */
function followAdvice(said: string): Promise<string> {
  const [, line = ""] = [...said.matchAll(/`npx croft (up [^`]*)--stack failures`/g)].at(-1)!;
  return must(...line.trim().split(" "), "--yes");
}

const kubectl = (args: string) =>
  site.on("one", `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);
const podsOf = (release: string) =>
  kubectl(
    `-n ${release} get pods -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.uid}} {{end}}{{end}}'`,
  );

async function httpStatus(name: string): Promise<string> {
  const options = ["-sk", "--noproxy", "*", "-m", "5", "-o", "/dev/null", "-w", "%{http_code}"];
  const route = ["--connect-to", `::${addressIn(stack, 11)}:`];
  return (await site.run("curl", [...options, ...route, `https://${name}.${stack}.internal/`]))
    .stdout;
}
const answers = (name: string, seconds = 30) =>
  eventually(
    `${name} answers`,
    seconds,
    async () => (await httpStatus(name)) === "200" || undefined,
  );

const attentionAbout = (subject: string) =>
  eventually(`a problem of ${subject}`, 120, async () =>
    (await statusOf(site)).attention.find((problem) => problem.subject.includes(subject)),
  );

async function restore(): Promise<void> {
  declare();
  await must("up", "--yes");
}

test("`up NAME` installs a release with all that it needs, and leaves the rest unchecked", async () => {
  const notes = server("notes", {
    secrets: { key: "generated" },
    environment: { KEY: "$(secret:key)" },
    volumes: { "/data": "10Mi" },
    expose: { port: 8123, servicePort: 8000 },
  });
  declare({ notes });
  await site.on("two", "cp /etc/hosts /root/hosts && echo '192.0.2.1 drift' >>/etc/hosts");
  expect(await must("preview", "notes")).toMatch(/^\+ release notes: /m);
  expect(await must("up", "notes", "--yes")).toContain("The rest of the site was not checked");
  expect(await site.on("two", "cat /etc/hosts; cat /root/hosts >/etc/hosts")).toContain("drift");

  expect(await site.preview()).toEqual([]);
  await answers("notes");
  await eventually("its port", 30, () => site.fetch(`http://${addressIn(stack, 11)}:8123/`));
  await must("backup", "--release", "notes");
  await restore();
});

test("`up NAME` applies one variable in a few lines, and not that of another release", async () => {
  const before = await podsOf("files");
  const edit = { "book.programs.guestbook.environment.COLOUR": "red" };
  declare({ ...edit, "files.environment": { COLOUR: "blue" } });
  const said = await must("up", "book", "--yes");
  expect(said).toContain("~ release book: guestbook changes environment");
  expect(said.split("\n").length, said).toBeLessThan(12);
  expect(await podsOf("files")).toBe(before);
  declare(edit);
  expect(await site.preview()).toEqual([]);
});

test("`up NAME` refuses to change the entries of another release, and names the command that works", async () => {
  const withData = server("files", {
    volumes: { "/data": "10Mi" },
    secrets: { key: "given" },
    environment: { KEY: "$(secret:key)" },
  });
  const setKey = (value: string) =>
    site.on("workstation", `printf ${value} | pulumi config set --secret files.key`);
  await setKey("first-value");
  declare({ files: withData });
  const ofVolume = await failure("up", "book", "--yes");
  expect(ofVolume).toContain("`npx croft up book files --stack failures`");
  await followAdvice(ofVolume);
  expect(await site.preview()).toEqual([]);

  await setKey("second-value");
  const ofSecret = await failure("up", "book", "--yes");
  expect(ofSecret).toContain("the volumes or secrets of files have changed too");
  await must("up", "book", "files", "--yes");
  expect(await site.preview()).toEqual([]);

  declareInitSite(stack, { edits: { "releases.book": book } });
  const ofRemoval = await failure("up", "book", "--yes");
  expect(ofRemoval).toContain("files would have to be removed too");
  await followAdvice(ofRemoval);
  await restore();
});

test("certain failures end plain Pulumi's wait, `ps` and `status` say the same, and other releases go on", async () => {
  const crashing = {
    ...server("crashing"),
    ...shell('echo "cannot log in with $PASSWORD"; exit 3'),
    secrets: { password: "generated" },
    environment: { PASSWORD: "$(secret:password)" },
    ...patient,
  };
  const broken = {
    crashing,
    misspelt: { image, entrypoint: ["pyton3"], ...patient },
    greedy: { ...shell("exec python3 -c 'b\"x\" * (1 << 28)'"), memory: "32Mi", ...patient },
    // It ends after the others have failed, and its successor begins only then.
    slow: { ...server("slow"), ...shell(`sleep 30; ${serve()}`) },
    successor: server("successor", { after: ["slow"] }),
  };
  declare(broken);
  const args = ["up", "--yes", "--skip-preview", "--non-interactive"];
  const { code, stdout } = await site.run("pulumi", args, 600);
  expect(code, stdout).not.toBe(0);
  const ps = await must("ps");
  for (const said of [stdout, ps]) {
    expect(said).toMatch(
      /crashing exited with 3\s+Last log lines of crashing:\s+cannot log in with \[masked\]/,
    );
    expect(said).toMatch(
      /misspelt cannot start: .*"pyton3".*\s+Correct .* `entrypoint` or `command` of misspelt/,
    );
    expect(said).toMatch(
      /greedy was killed for lack of memory, at its limit of 32Mi\s+Raise .* `memory` of greedy/,
    );
  }
  await answers("successor");

  expect(await attentionAbout("pod crashing/")).toMatchObject({
    problem: "crashing exited with 3",
    log: ["Last log lines of crashing:", "  cannot log in with [masked]"],
  });
  const { attention, layers } = await statusOf(site);
  expect(attention.filter(({ subject }) => subject.includes("https://crashing"))).toMatchObject([
    {
      problem: expect.stringContaining("error 404"),
      advice: expect.stringContaining("exited with 3"),
    },
  ]);
  expect(layers["pages"]!.summary).toBe("5 of 6 web apps answering");

  expect(await failure("up", "crashing", "--yes")).toContain("crashing does not start");
  declare({ ...broken, "files.environment": { COLOUR: "green" } });
  await must("up", "files", "--yes");
  declare({ ...broken, crashing: { ...crashing, ...shell(serve()) } });
  await must("up", "crashing", "--yes");
  await answers("crashing");
  await restore();
});

test("a release that Helm installs again with the same inputs is waited for", async () => {
  await kubectl("delete namespace files");
  expect(await must("up", "files", "--yes")).toContain("check that files works");
  expect(await site.preview()).toEqual([]);
});

test("a container that restarts while its database starts is no failure", async () => {
  const connect = "python3 -c 'import socket; socket.create_connection((\"db\", 8000), 2)'";
  const programs = {
    db: { ...shell(`sleep 40; ${serve()}`), ports: [8000] },
    app: { ...shell(`${connect} && ${serve()}`), ports: [8000] },
  };
  declare({ hasty: { programs } });
  await must("up", "hasty", "--yes");
  const restarts = await kubectl(
    "-n hasty get pods -l app.kubernetes.io/name=app -o jsonpath={..restartCount}",
  );
  expect(Number(restarts)).toBeGreaterThan(2);
  await restore();
});

test("a pull that outlasts the timeout is no failure", async () => {
  await site.on(
    "one",
    `nft 'add table inet slow-line; add chain inet slow-line in { type filter hook input priority 0; };
      add rule inet slow-line in ip saddr ${addressIn(stack, 1)} tcp sport 8481 limit rate over 20 kbytes/second drop'`,
  );
  declare({ counter: { ...counter, host: "one", ports: [8080], timeout: "15s" } });
  const run = croft("up", "counter", "--yes");
  await eventually(
    "the pull",
    600,
    async () => (await kubectl("-n counter get events")).includes("Pulling") || undefined,
  );
  await pause(25_000);
  await site.on("one", "nft delete table inet slow-line");
  const { code, said } = await run;
  expect(code, said).toBe(0);
  expect(said).toContain("the image of counter is being pulled");
  await restore();
});

test("a wrong address of the database fails every run, with the status and the log", async () => {
  const edit = { "book.programs.guestbook.environment.DATABASE_HOST": "localhost" };
  declare(edit);
  const said = await failure("up", "book", "--yes");
  expect(said).toMatch(/book.failures.internal gives error 503 after 90 s/);
  expect(said).toMatch(/Last log lines of guestbook:[^]* 503 [^]*undo the edit/);
  expect(said).not.toContain("rollback");

  const { advice, log } = await attentionAbout("https://book");
  expect(advice).toContain("npx croft logs book");
  expect(log?.join("\n")).toContain(" 503 ");

  declare();
  expect(await followAdvice(said)).toContain("finish its last change");
  await answers("book");
  expect(await site.preview()).toEqual([]);

  declare(edit);
  await failure("up", "book", "--yes");
  await failure("up", "book", "--yes");
  declare();
  await must("up", "book", "--yes");
  expect(await site.preview()).toEqual([]);
  await restore();
});

test("a wrong port and the loopback address are named with where the container listens", async () => {
  const timeout = "20s";
  const wrongport = server("wrongport", { page: { name: "wrongport", port: 3000 }, timeout });
  const loopback = server("loopback", { ...shell(serve("127.0.0.1")), timeout });
  declare({ wrongport, loopback });
  for (const said of [await failure("up", "--yes"), await must("ps")]) {
    expect(said).toMatch(/wrongport is asked on port 3000, but listens on 8000[^]*`page`/);
    expect(said).toMatch(
      /loopback is asked on port 8000, but listens there only on 127.0.0.1[^]*0.0.0.0/,
    );
  }
  declare({ wrongport: server("wrongport"), loopback: server("loopback") });
  await must("up", "wrongport", "loopback", "--yes");
  await Promise.all([answers("wrongport"), answers("loopback")]);
  expect(await site.preview()).toEqual([]);
  await restore();
});

test("a read-only path that is missing is refused before the working version stops", async () => {
  const mounting = (path: string, target = "/media") => ({
    files: server("files", { host: "one", volumes: { [target]: { path, readOnly: true } } }),
  });
  await site.on("one", "mkdir -p /srv/media/films");
  const before = await podsOf("files");
  declare(mounting("/srv/media/Films"));
  const expected = /one has no \/srv\/media\/Films.*Did you mean \/srv\/media\/films\?/;
  expect(await failure("preview")).toMatch(expected);
  expect((await site.tryUp()).output).toMatch(expected);
  expect(await podsOf("files")).toBe(before);
  expect(await site.on("one", "ls /srv/media")).toBe("films\n");

  declare(mounting("/srv/media/films", "/etc/passwd"));
  expect(await failure("up", "files", "--yes")).toContain("one is a folder and the other a file");
  declare(mounting("/srv/media/films"));
  await must("up", "files", "--yes");
  await restore();
});

const archives = async () =>
  Number(/release book: (\d+) backup/.exec(await must("restore"))?.[1] ?? 0);

test("a migration that outlasts the timeout is still working, and the next run accepts it", async () => {
  const migrate = {
    ...shell("for table in users posts tags; do echo migrating $table; sleep 20; done"),
    runBefore: "guestbook",
  };
  const backups = await archives();
  declare({ "book.programs.migrate": migrate, "book.timeout": "30s" });
  const said = await failure("up", "book", "--yes");
  expect(said).toMatch(/migrate is still working\s+Last log lines of migrate:\s+migrating users/);
  expect(said).not.toContain("rollback");
  expect(await archives()).toBe(backups + 1);

  const pods = await podsOf("book");
  await answers("book", 120);
  await followAdvice(said);
  expect(await podsOf("book")).toBe(pods);
  expect(await site.preview()).toEqual([]);
});

/**
 * Starts an upgrade of book in a session of its own, and signals that once the database has stopped
 * for its backup.
 */
async function interruptUpgrade(job: string, signal: NodeJS.Signals): Promise<number> {
  declare({ [`book.programs.${job}`]: { ...shell("true"), schedule: "0 0 29 2 *" } });
  const run = spawn("node", croftLine("up", "--yes"), { env: site.environment, detached: true });
  const ended = once(run, "exit");
  await kubectl("-n book wait deployment/db --for=jsonpath={.spec.replicas}=0 --timeout=600s");
  // As with a terminal that is gone, nothing can be written any more.
  for (const stream of [run.stdout, run.stderr]) stream.destroy();
  process.kill(-run.pid!, signal);
  await ended;
  return run.pid!;
}

const processesOf = async (session: number) =>
  (await site.run("ps", ["-o", "stat=,comm=", "-s", String(session)])).stdout.replace(
    /^Z.*\n/gm,
    "",
  );

test("a hang-up cancels the run, the release returns by itself, and the next run continues", async () => {
  const session = await interruptUpgrade("tidy", "SIGHUP");
  await eventually(
    "no process is left",
    30,
    async () => (await processesOf(session)) === "" || undefined,
  );
  await answers("book", 240);
  expect(await must("up", "--yes")).not.toContain("lock of the stack");
  expect(await rows()).toEqual(["first"]);
  expect(await site.preview()).toEqual([]);
});

test("the lock of a run that was killed is removed", async () => {
  await interruptUpgrade("sweep", "SIGKILL");
  expect(await must("up", "--yes")).toContain("Removed the lock of the stack failures");
  expect(await rows()).toEqual(["first"]);
  expect(await site.preview()).toEqual([]);
});

test("a kubelet that has started under another host name is restarted with the repair", async () => {
  await site.on(
    "one",
    "echo cellar >/etc/hostname && hostname cellar && systemctl restart kubelet",
  );
  await eventually(
    "the kubelet has started other pods",
    180,
    async () =>
      (await site.on("one", "ls /var/log/pods")).includes("kube-apiserver-cellar") || undefined,
  );
  expect(await must("up", "--yes")).toContain("started under the name cellar");
  expect(await kubectl("get nodes -o jsonpath={.items[*].metadata.name}")).toBe("one two");
  await kubectl("wait node/one --for=condition=Ready --timeout=0");
  await answers("book", 180);
  await site.quiet(60);
});
