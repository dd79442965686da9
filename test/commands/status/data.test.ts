/**
 * What the status says about applications' data. That hosts answer like this is shown in
 * test/lab/storage/data-guards and its neighbours.
 */
import { describe, expect, test } from "vitest";
import { renderReport } from "#commands/status/render";
import { siteOf, stackDocument } from "../../support/stacks";
import {
  ago,
  answer,
  type Answers,
  inDays,
  monitoredLab,
  node,
  objects,
  podOf,
  problems,
  report,
  repositories,
} from "./answers";

const MIB = 2 ** 20;
const image = "mariadb:11.8";
const folder = (claim: string) => `/srv/home/volumes/${claim}/data`;

function siteWith(wiki: object = {}, backups: object = { releases: { wiki: {} } }, more = {}) {
  return siteOf({
    ...monitoredLab,
    backups: { to: "gate:/srv/backups", ...backups },
    releases: { wiki: { image, volumes: { "/data": "1Gi" }, ...wiki }, ...more },
  });
}

const claim = (name: string) => `PersistentVolumeClaim|${name.replace("/", "|")}|||||||{}`;
const notes = (facts = {}) => answer({ since: ago(9000), newest: ago(60), ...facts });
const saved = "release@wiki@1Z";
const healthy: Answers = {
  repositories: repositories([saved, "release@shop@1Z"]),
  cluster: objects(node("node3"), podOf("wiki", "wiki"), claim("wiki/wiki-data")),
  claims: answer({
    claims: "wiki/wiki-data used",
    sizes: `${30 * MIB}\t${folder("wiki/wiki-data")}\n`,
  }),
  backup: notes({ "sizes:release@wiki": `wiki/wiki-data ${30 * MIB} ${30 * MIB}\n` }),
};
const look = (node1: Answers = {}, site = siteWith()) =>
  report(
    { all: { ...healthy, repositories: node1["repositories"] ?? healthy["repositories"] }, node1 },
    site,
  );
const noted = (...words: Parameters<typeof look>) =>
  look(...words).notes.map(({ subject, problem }) => `${subject}: ${problem}`);

test("a healthy site is quiet", () => {
  const { attention, notes, layers } = look();
  expect([attention, notes, layers["volumes"]]).toEqual([
    [],
    [],
    { state: "ok", summary: "1 volume in use, 1 covered by backups" },
  ]);
});

const killed = (days: number) => {
  const lastState = {
    terminated: { exitCode: 137, reason: "OOMKilled", finishedAt: inDays(-days) },
  };
  const status = {
    phase: "Running",
    conditions: [{ type: "Ready", status: "True" }],
    containerStatuses: [{ name: "wiki", ready: true, restartCount: 4, state: {}, lastState }],
  };
  return {
    cluster: objects(
      node("node3"),
      claim("wiki/wiki-data"),
      `Pod|wiki|wiki-1|||node3||ReplicaSet|wiki-5d9c-|${JSON.stringify(status)}`,
    ),
  };
};

const unkept = {
  ...{ namespace: "wiki", pod: "wiki-1", uid: "1a2b3c4d", container: "wiki" },
  problem:
    "wiki has written 42 MiB to /var/lib/my sql, which is not a volume, while its volume /data is empty",
};

describe.each<[string, Answers, string]>([
  [
    "oom-kills",
    killed(3),
    "pod wiki/wiki-1: wiki was killed for lack of memory 3 days ago, and has restarted 4 times",
  ],
  [
    "writes-outside-volumes",
    { unkept: answer({}, { stdout: JSON.stringify(unkept) }) },
    "pod wiki/wiki-1: wiki has written 42 MiB to /var/lib/my sql, which is not a volume, while its volume /data is empty",
  ],
  [
    "shrinking-backups",
    { backup: notes({ "sizes:release@wiki": `wiki/wiki-data ${MIB} ${30 * MIB}\n` }) },
    "release wiki: the backup of wiki/wiki-data has shrunk from 30 MiB to 1.0 MiB",
  ],
])("%s", (allowance, answers, problem) => {
  test("needs a person, with advice that names it", () => {
    expect(problems(look(answers))).toEqual([problem]);
    expect(look(answers).attention[0]?.advice).toContain(
      `\`allow: [${allowance}]\` to releases.wiki`,
    );
  });
  test("is quiet once it is allowed", () =>
    expect(problems(look(answers, siteWith({ allow: [allowance] })))).toEqual([]));
});

test.each<[string, Answers]>([
  // Its host has notes of backups in a former destination.
  ["release wiki: has no backup yet (30 MiB)", { repositories: repositories() }],
  [
    "release wiki: has no backup yet (30 MiB)",
    { repositories: repositories(["release@_wiki@still@1Z", "release@wiki_data@1Z@0123abcd"]) },
  ],
  [
    "release wiki: no backup for 3 days",
    {
      repositories: repositories([], {
        "archives:former": `${new Date(inDays(-3)).toISOString()} ${saved}`,
      }),
    },
  ],
  [
    "release wiki: its last backup has shrunk to less than half",
    { backup: notes(), repositories: repositories([saved, "release@wiki__shrunk@1Z@0123abcd"]) },
  ],
  [
    "release wiki: its last backup is not clean",
    {
      backup: notes(),
      repositories: repositories([saved, "release@wiki__incomplete@1Z@0123abcd"]),
    },
  ],
  [
    "node3: has no repository in gate:/srv/backups",
    { repositories: repositories([saved], { names: "gate\nnode1\nnode2" }) },
  ],
  [
    "release wiki: its last backup is not clean: db was killed",
    { backup: notes({ "problem:wiki": "db was killed\nRaise it.\n" }) },
  ],
  [
    "node1: the backup has shrunk from 9.0 MiB to 2.0 MiB",
    { backup: notes({ "sizes:host": `host ${2 * MIB} ${9 * MIB}\n` }) },
  ],
  [
    "pod wiki/wiki-1: has a dead mount of the CephFS on node1",
    { "dead mounts": answer({ lost: "wiki/wiki-1\nwiki/wiki-1\n" }) },
  ],
])("%s", (problem, answers) => expect(problems(look(answers))).toEqual([problem]));

test("a reinstalled host without any note has the backups of its repository", () =>
  expect(problems(look({ backup: answer({ since: ago(60) }) }))).toEqual([]));

test.each([
  ["its own archive does not count", 9 * 3600, /^3 of 4 hosts backed up/],
  ["an archive of its former installation counts", 60, /^4 of 4 hosts backed up/],
])("if every backup of a host has failed, %s", (_, seconds, summary) => {
  const backup = answer({ since: ago(seconds), failed: "no dump" });
  expect(look({ backup }).layers["backups"]?.summary).toMatch(summary);
});

test("repositories that were not listed in time are neither fine nor empty", () =>
  expect(look({ repositories: answer({}) }).layers["backups"]).toEqual({
    state: "unknown",
    summary: "the backups of gate, node1, node2, node3 could not be listed",
  }));

test("the status says when a drill last passed, and that a later one has failed or left its copy", () => {
  const facts = {
    "drilled:wiki": ago(7200),
    "drill_failed:wiki": "no rows",
    "drill_copy:wiki": "yes",
  };
  const drilled = { backup: notes({ ...facts }) };
  expect(look(drilled).layers["backups"]?.summary).toMatch(
    /; last drill passed: wiki 2 hours ago$/,
  );
  expect([problems(look(drilled)), noted(drilled)]).toEqual([
    ["release wiki: its last drill has failed: no rows"],
    ["release wiki: a drill is running, or was interrupted and has left its copy"],
  ]);
});

test.each([
  ["", "none yet"],
  [`${new Date().toISOString()} ${saved}`, "1 of 1 release and 0 of 4 hosts backed up"],
])("before any host's first backup: %#", (catalog, summary) => {
  const empty = { "archives:gate": "", "archives:node2": "", "archives:node3": "" };
  const all = {
    ...healthy,
    repositories: repositories([], { ...empty, "archives:node1": catalog }),
  };
  expect(report({ all }, siteWith()).layers["backups"]?.summary).toBe(summary);
});

test("an old kill for memory is forgotten", () => expect(problems(look(killed(8)))).toEqual([]));

test("a disk that a pod waits for is named with its host", () => {
  const site = siteWith({
    host: "node1",
    volumes: { "/data": "1Gi", "/films": { path: "/mnt/usb/films", readOnly: true } },
  });
  expect(
    problems(look({ unmounted: answer({}, { stdout: "/mnt/usb\t/mnt/usb/films\n" }) }, site)),
  ).toEqual([
    "wiki: its pod waits for /mnt/usb on node1, which holds /mnt/usb/films and is in /etc/fstab, but is not mounted",
  ]);
});

test("a backup disk that is not mounted is named, however new the last backup is", () => {
  const gate = { backupDisk: answer({}, { stdout: "/srv/backups\t/srv/backups\n" }) };
  expect(problems(report({ all: healthy, gate }, siteWith()))).toEqual([
    "gate: no backup can be made or restored, since /srv/backups holds /srv/backups and is in /etc/fstab, but is not mounted",
  ]);
});

describe("volumes that may be intended as they are", () => {
  const withoutBackups = (wiki: object) =>
    siteOf({
      ...monitoredLab,
      releases: { wiki: { image, volumes: { "/data": "1Gi" }, ...wiki } },
    });

  test("are listed below the layers, and need nobody", () =>
    expect(renderReport(look({}, withoutBackups({})))).toMatch(
      /nothing needs you\n[^]*\n\n-- volume wiki\/wiki-data: no backup covers it \(30 MiB\)\n +Add a `backups` section/,
    ));

  test("are not listed for a release that is backed up, or that needs no backup", () =>
    expect([
      noted({}, siteWith({}, {})),
      noted({}, withoutBackups({ allow: ["no-backup"] })),
    ]).toEqual([[], []]));

  test("a release's backup covers its writable path, and a read-only one needs none", () => {
    const volumes = {
      "/data": "1Gi",
      "/in": { path: "/mnt/in" },
      "/films": { path: "/mnt/films", readOnly: true },
    };
    expect(noted({ paths: answer({ sizes: "" }) }, siteWith({ host: "node1", volumes }))).toEqual(
      [],
    );
  });

  test("a folder is unused if its claim was released, or is not in the cluster", () => {
    const claims = answer({
      claims: "old/a released\nlost/b used\nwiki/wiki-data used",
      sizes: `${MIB}\t${folder("old/a")}\n2048\t${folder("lost/b")}\n`,
    });
    expect(noted({ claims })).toEqual([
      "volume old/a: nothing uses it any more (1.0 MiB)",
      "volume lost/b: nothing uses it any more (2.0 KiB)",
    ]);
  });

  test("a chart's backup covers the claims that it has had", () => {
    const site = siteWith(
      {},
      { releases: { wiki: {}, shop: {} } },
      { shop: { chart: "charts/visits", namespace: "shop" } },
    );
    const answers = {
      cluster: objects(node("node3"), claim("shop/own"), claim("shop/by-hand")),
      claims: answer({ claims: "shop/by-hand used\nshop/own used" }),
      backup: notes({ "sizes:release@shop": "shop/own 1 1\n" }),
    };
    expect(noted(answers, site)).toEqual([
      "volume shop/by-hand: no backup covers it (size unknown)",
    ]);
  });
});

describe("ARP", () => {
  const lab = stackDocument("lab");
  const kubernetes = {
    ...(lab["kubernetes"] as object),
    address: "10.77.0.9",
    serviceAddresses: ["10.77.0.241"],
  };
  const site = siteOf({ ...lab, kubernetes });
  const arp = (own: string, replies = "", neighbours = "") => ({
    arp: answer({ own, replies, neighbours }),
  });
  const withReplies = (replies: string, neighbours = "", silent: string[] = []) =>
    problems(
      report(
        { all: arp("02:00:00:00:00:0a"), node1: arp("02:00:00:00:00:01", replies, neighbours) },
        site,
        silent,
      ),
    ).filter((warning) => warning.includes("ARP"));
  const foreign = "10.77.0.9 02:00:00:00:00:0A\n10.77.0.9 02:00:00:00:00:FF\n";

  test("a foreign device is named by its MAC", () =>
    expect(withReplies(`${foreign}10.77.0.241 02:00:00:00:00:FE\n`)).toEqual([
      "10.77.0.241: another device, 02:00:00:00:00:fe, answers ARP for this service address",
      "10.77.0.9: another device, 02:00:00:00:00:ff, answers ARP for this virtual IP",
    ]));

  test("a host behind a Wi-Fi bridge, or one that has not answered, is not taken for one", () => {
    expect(withReplies(foreign, "10.77.0.12 dev eth0 lladdr 02:00:00:00:00:ff REACHABLE")).toEqual(
      [],
    );
    expect(withReplies(foreign, "", ["node2"])).toEqual([]);
  });
});

describe("a local volume", () => {
  const wiki = { host: "node1", volumes: { "/data": { size: "1Gi", local: true } } };
  const copy = answer({
    claims: "wiki/wiki-data used",
    sizes: `${2 * MIB}\t/srv/croft-local/wiki/wiki-data/data\n`,
  });
  const all = { ...healthy, claims: answer({ claims: "" }), unmounted: answer({}) };

  test("is listed from its node, and needs a backup like any other", () => {
    const found = (site = siteWith(wiki)) => report({ all, node1: { local: copy } }, site);
    const withoutBackups = siteOf({ ...monitoredLab, releases: { wiki: { image, ...wiki } } });
    expect(found().layers["volumes"]).toEqual({
      state: "ok",
      summary: "1 volume in use, 1 covered by backups",
    });
    expect(found(withoutBackups).notes.map(({ problem }) => problem)).toEqual([
      "no backup covers it (2.0 MiB)",
    ]);
  });

  test("is reported if its node lacks it, and so is a copy on another", () => {
    const { attention, notes } = report(
      { all, node1: { local: answer({}) }, node2: { local: copy } },
      siteWith(wiki),
    );
    expect([...attention, ...notes].map(({ problem }) => problem)).toEqual([
      "node1 has no folder /srv/croft-local/wiki/wiki-data/data, so its pod waits",
      "node2 has a copy of it (2.0 MiB)",
    ]);
  });

  test("is not called missing if its disk does not answer", () => {
    const { attention } = report(
      { all, node1: { local: answer({}, { code: 124 }) } },
      siteWith(wiki),
    );
    expect(attention.map(({ problem }) => problem)).toEqual([
      "its local volumes cannot be listed in time",
    ]);
  });
});

test.each([
  ["is missing", "released", []],
  ["is being deleted", "used", [`PersistentVolumeClaim|wiki|wiki-data||${inDays(0)}|||||{}`]],
])("a declared volume whose claim %s is not called unused", (state, mark, claims) => {
  const answers = {
    cluster: objects(podOf("wiki", "wiki"), node("node3"), ...claims),
    claims: answer({ claims: `wiki/wiki-data ${mark}` }),
  };
  expect([problems(look(answers)), noted(answers)]).toEqual([
    [`volume wiki/wiki-data: its PersistentVolumeClaim ${state}`],
    [],
  ]);
});

test("a running backup is shown with its age, and nobody is told to start one", () => {
  const metadata = {
    labels: { "croft.internal/busy-release": "wiki" },
    annotations: { "croft.internal/operation": "backup", "croft.internal/process": "node1 7" },
  };
  const renewed = (days: number) => {
    const spec = { acquireTime: inDays(-3), renewTime: inDays(days), leaseDurationSeconds: 90 };
    return {
      repositories: repositories(),
      leases: answer({ leases: JSON.stringify({ items: [{ metadata, spec }] }) }),
    };
  };
  expect([noted(renewed(0)), look(renewed(0)).attention[0]?.advice, noted(renewed(-1))]).toEqual([
    ["release wiki: a backup has been running for 3 days, started on node1"],
    "A backup is running now.",
    [],
  ]);
});
