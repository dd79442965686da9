/**
 * No backup or edit loses data on the site that `init` writes. The edits are applied with plain
 * Pulumi, and each advice is followed.
 */
import { resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { quote } from "#provider/shell-file";
import { chartYaml, writeFolder } from "../../support/charts";
import { bookOn } from "../support/book";
import { shellRelease } from "../support/data-site";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "rules";
const chart = ".croft/notes";
let site: LabSite;
const { croft, must, refusal } = bookOn(() => site, stack);

/** Like many charts, it keeps its data in an emptyDir unless a value says otherwise. */
const template = `
{{- if .Values.persistence }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: {{ .Values.claim }} }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: { name: notes }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: notes } }
  template:
    metadata: { labels: { app: notes } }
    spec:
      containers:
        - name: notes
          image: ${labImage("flannel")}
          command: [sh, -c, "[ ! -e /data/crash ] || exit 1; trap exit TERM; sleep infinity & wait"]
          env:
            - { name: VERSION, value: "{{ .Chart.Version }}" }
            {{- with .Values.pgdata }}
            - { name: PGDATA, value: {{ . }} }
            {{- end }}
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          {{ if .Values.persistence }}persistentVolumeClaim: { claimName: {{ .Values.claim }} }{{ else }}emptyDir: {}{{ end }}
`;

const writeChart = (version: string, claim = "notes") =>
  writeFolder(chart, {
    ...chartYaml("notes", version),
    "values.yaml": { claim },
    "templates/all.yaml": template,
  });

const withVolumes = (volumes: object) => ({ ...shellRelease(":"), volumes });
let edits: Record<string, unknown> = {
  "releases.diary": withVolumes({ "/config": "1Gi" }),
  "releases.db": {
    image: applicationRecipes.mariadb.image,
    command: ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=32M"],
    ports: [3306],
    environment: { MARIADB_RANDOM_ROOT_PASSWORD: 1 },
  },
  "releases.vault": { ...withVolumes({ "/data": { path: "/srv/vault" } }), host: "one" },
  "releases.notes": { chart, namespace: "notes", values: { storage: true } },
};

/** @returns what takes them back */
function edit(changes: Record<string, unknown>): () => void {
  const before = edits;
  edits = { ...edits, ...changes };
  declareInitSite(stack, { edits });
  return () => {
    edits = before;
    declareInitSite(stack, { edits });
  };
}

const inPod = (release: string, text: string) =>
  site.on("workstation", `kubectl -n ${release} exec deployment/${release} -- sh -c '${text}'`);

/** @returns what checks that the file still has these bytes */
async function fill(release: string, file: string, mebibytes: number) {
  const digest = () => inPod(release, `sha256sum <${file}`);
  await inPod(
    release,
    `mkdir -p $(dirname ${file}); head -c ${mebibytes * 2 ** 20} /dev/urandom >${file}`,
  );
  const expected = await digest();
  return async () => expect(await digest()).toBe(expected);
}

/** Runs the command that a refusal prints. */
async function follow(output: string): Promise<void> {
  const [, text, host] = /run `([^`]+)` (?:as root on (\w+)|here)/.exec(output) ?? [];
  expect(text, output).toBeDefined();
  await (host ? site.on(host, text!) : onWorkstation(text!));
}

/** With an `ssh` that logs in to the hosts, as the owner's does. */
async function onWorkstation(text: string): Promise<string> {
  const options = (await site.loginTo("one")).slice(0, -1).map(quote).join(" ");
  const folder = resolve(".croft/bin");
  writeFolder(folder, { ssh: `#!/bin/sh\nexec /usr/bin/ssh ${options} "$@"` });
  return site.on(
    "workstation",
    `chmod +x ${folder}/ssh; PATH=${folder}:$PATH; set -o pipefail; ${text}`,
  );
}

const problemsOfPods = async () =>
  (await statusOf(site)).problems.filter((problem) => problem.startsWith("pod "));

beforeAll(async () => {
  writeChart("1.0.0");
  edit({});
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

let expectDiary: () => Promise<void>;
let expectNotes: () => Promise<void>;

test("the nightly backup erases no data outside volumes, and `status` counts them as a problem", async () => {
  await inPod("diary", "echo settings >/config/file");
  expectDiary = await fill("diary", "/data/diary.db", 5);
  expectNotes = await fill("notes", "/data/pages/all", 25);
  const expectDatabase = await fill("db", "/var/lib/mysql/marker", 1);
  await site.on("one", "systemctl start croft-backup || :");
  await Promise.all([expectDiary(), expectNotes(), expectDatabase()]);
  expect((await problemsOfPods()).sort()).toEqual([
    expect.stringMatching(/^pod db\/.*: db has written \d+ MiB to \/var\/lib\/mysql, which is not/),
    expect.stringMatching(/^pod diary\/.*: diary has the database \/data\/diary.db, which is not/),
    expect.stringMatching(
      /^pod notes\/.*: notes has written 25 MiB to \/data\/pages, which is not/,
    ),
  ]);
  expect((await statusOf(site)).problems).toContainEqual(
    expect.stringMatching(/^release diary: .*lacks the data outside its volumes/),
  );
});

test("no edit or command replaces such a pod, until its files are in a volume", async () => {
  const refused = /the pod diary\/\S+ would be replaced, and lose data: diary has the database/;
  edit({ "releases.diary.environment": { GREETING: "hello" } });
  expect(await refusal()).toMatch(refused);
  expect((await site.tryUp()).output).toMatch(refused);
  for (const command of ["restart diary", "restore --release diary --yes", "power off one --yes"])
    expect(await croft(...command.split(" "))).toEqual({
      code: expect.toBeOneOf([1, 2]),
      said: expect.stringMatching(refused),
    });
  await expectDiary();

  edit({ "releases.diary.volumes": { "/config": "1Gi", "/data": "1Gi" } });
  await follow(await refusal());
  await site.up();
  await expectDiary();
});

test("an abandoned pod loses its files, and the line that is left over protects its successor no less", async () => {
  edit({ "releases.db.memory": "400Mi" });
  const [, pod] = /add (db\/\S+) to `volumes.abandon`/.exec(await refusal())!;
  edit({ "volumes.abandon": [pod] });
  await site.up();
  expect(await inPod("db", "ls /var/lib/mysql")).not.toContain("marker");
  edit({ "releases.db.memory": "450Mi" });
  expect(await refusal()).toMatch(/the pod db\/\S+ would be replaced/);
  edit({ "releases.db": undefined, "releases.db.memory": undefined, "volumes.abandon": undefined });
});

test("a chart's upgrade does not erase its emptyDir", async () => {
  writeChart("1.1.0");
  expect(await refusal()).toMatch(/the pod notes\/\S+ would be replaced.* 25 MiB to \/data\/pages/);

  // Nor that of a container that keeps crashing.
  await inPod("notes", "touch /data/crash; kill 1 || :").catch(() => undefined);
  const restarts = "kubectl -n notes get pods -o jsonpath={..restartCount}";
  await expect
    .poll(() => site.on("workstation", restarts).then(Number), { timeout: 120_000 })
    .toBeGreaterThan(1);
  expect(await refusal()).toMatch(/the pod notes\/\S+ would be replaced.* 25 MiB to \/data\/pages/);

  edit({ "releases.notes.values": { persistence: true, pgdata: "/data/pages" } });
  await follow(await refusal());
  for (const host of ["one", "two"])
    await site.on(host, "rm -f /srv/croft-local/notes/notes/data/crash");
  await site.up();
  await expectNotes();
  expect(await problemsOfPods()).toEqual([]);
});

test("a chart does not start on an empty claim, PGDATA or namespace", async () => {
  for (const [field, value, place] of [
    ["values.pgdata", "/data/18", "PGDATA notes/notes/18"],
    ["namespace", "other", "volume other/notes"],
  ] as const) {
    const undo = edit({ [`releases.notes.${field}`]: value });
    expect(await refusal()).toContain(`notes/notes would start on the empty ${place}, and leave`);
    undo();
  }
  writeChart("2.0.0", "renamed");
  const output = await refusal();
  expect(output).toContain("would start on the empty volume notes/renamed");
  await follow(output);
  await site.up();
  await expectNotes();
  expect(await site.preview()).toEqual([]);
});

test("a path is backed up by default, and goes back only when it is named", async () => {
  const expectVault = await fill("vault", "/data/vault.db", 3);
  expect(await must("backup", "--release", "vault")).toContain("without a stop");
  await inPod("vault", "echo damaged >/data/vault.db");
  expect((await croft("restore", "--release", "vault", "--yes")).said).toContain(
    "a `path` is restored only when it is named",
  );
  await must("restore", "--release", "vault", "/srv/vault", "--yes");
  await expectVault();
});

test("a container with a path does not start empty on another host", async () => {
  const expectVault = await fill("vault", "/data/vault.db", 3);
  edit({ "releases.vault.host": "two" });
  const output = await refusal();
  expect(output).toContain("would start on the empty folder two:/srv/vault");
  const [, line] = /`npx croft (import [^`]+)`/.exec(output)!;
  await onWorkstation(`node dist/program/croft.js ${line} --stack ${stack} --yes`);
  await site.up();
  await expectVault();
  expect(await must("backup", "--release", "vault")).toContain("without a stop");
});

test("a large path is refused until it has a mode, and one that has grown is not", async () => {
  await site.on("one", "mkdir /srv/films && fallocate -l 6G /srv/films/film");
  edit({ "releases.films": { ...withVolumes({ "/films": { path: "/srv/films" } }), host: "one" } });
  const advice = "add `/srv/films: none` to `backups.releases.films.volumes`";
  expect(await refusal()).toContain(advice);
  expect((await site.tryUp()).output).toContain(advice);
  expect(await site.on("one", "cat /usr/local/lib/croft/backup-releases.json")).not.toContain(
    "films",
  );

  await site.on("one", "rm /srv/films/film");
  await site.on("two", "fallocate -l 6G /srv/vault/film");
  edit({
    "backups.releases.films": { volumes: { "/srv/films": "none" } },
    "releases.papers": { ...withVolumes({ "/data": { path: "/srv/papers" } }), host: "one" },
  });
  await site.up();
  await site.on("two", "rm /srv/vault/film");
  expect(await site.preview()).toEqual([]);
});

test("a path that several releases write is copied live, until it has a database", async () => {
  edit({
    "releases.scanner": { ...withVolumes({ "/out": { path: "/srv/papers" } }), host: "one" },
  });
  await site.up();
  await inPod("scanner", "echo scan >/out/letter.pdf; echo pictures >/out/Thumbs.db");
  expect(await must("backup", "--release", "papers")).not.toContain("paused");
  const expectIndex = await fill("scanner", "/out/index/scans.sqlite", 1);
  expect(await must("backup", "--release", "papers")).toContain("paused");
  await inPod("scanner", "echo damaged >/out/index/scans.sqlite");
  const said = await must("restore", "--release", "papers", "/srv/papers", "--yes");
  expect(said).toMatch(/scanner stops too[^]*scanner is stopped[^]*scanner starts again/);
  await site.on("workstation", "kubectl -n scanner rollout status deployment/scanner");
  await expectIndex();

  const pauses = "journalctl -u croft-pause -o cat | grep -c ^Started";
  const pausesBefore = Number(await site.on("one", pauses));
  edit({ "releases.papers.image": applicationRecipes.mariadb.image });
  await site.up();
  expect(Number(await site.on("one", pauses))).toBe(pausesBefore + 1);
});

test("after a failed restore of that path, no run starts either release", async () => {
  const rm = "/usr/local/bin/rm";
  await site.on(
    "one",
    `cat >${rm} <<'END'; chmod +x ${rm}
#!/bin/sh
case $* in */unfinished/*) exit 1 ;; esac
exec /usr/bin/rm "$@"
END`,
  );
  const restore = ["restore", "--release", "papers", "/srv/papers", "--yes"];
  expect((await croft(...restore)).said).toContain("scanner may stay stopped");
  await site.on("one", `/usr/bin/rm ${rm}`);
  expect((await site.tryUp()).output).toMatch(/of (papers|scanner) may be half written/);
  expect((await site.run("pulumi", ["preview", "--non-interactive"])).stdout).toMatch(
    /\/srv\/papers of scanner may be half written, since `npx croft restore --release papers /,
  );
  expect(await site.on("workstation", "kubectl -n scanner get pods -o name")).toBe("");

  expect(await must(...restore)).toContain("scanner was stopped already");
  await site.up();
  expect(await inPod("scanner", "cat /out/letter.pdf")).toContain("scan");
  expect(await site.preview()).toEqual([]);
});

test("a line of `erase` that names a declared volume is a fault", async () => {
  edit({ "volumes.erase": ["diary/diary-data", "notes/renamed"] });
  const output = await refusal();
  expect(output).toContain("diary/diary-data is a volume of diary; remove it from this list");
  expect(output).toContain("notes/renamed is a volume of notes");
  await expectDiary();
});
