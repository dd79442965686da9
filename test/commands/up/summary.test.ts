import { expect, test } from "vitest";
import { allowsSummary } from "#commands/up/command";
import { SIGNATURE_KEY } from "#provider/grpc/sentinels";
import { inventories, recordingOf, stackDocument } from "../../support/stacks";
import { about, eventsBetween, refreshOf, step, summary } from "./events";

const ofReleases = (type: string) => `croft:releases:Releases$${type}`;
const helm = ofReleases("kubernetes:helm.sh/v3:Release");
const objects = ofReleases("croft:releases:ReleaseObjects");

const file = { access: { host: "nas" }, path: "/etc/hosts" };
const edited = step(
  "croft:host:File",
  "nas-hosts",
  { ...file, content: "a\n\x1bevil\nb\n" },
  { ...file, content: "a\nb\n" },
);

test("drift has a line diff, also after an unfinished run, and an edit of the inventory has none", async () => {
  const lines = [
    "~ host nas: rewrite /etc/hosts",
    "    drift: /etc/hosts content:",
    "      -  evil",
  ];
  expect(await summary(refreshOf(edited), edited)).toEqual(lines);
  expect(await summary(about(edited, "left over from an unfinished run: content"), edited)).toEqual(
    lines,
  );
  expect(await summary(about(edited, "the machine has drifted: content"), edited)).toEqual(lines);
  expect(await summary(edited)).toEqual(lines.slice(0, 1));
});

test("a secret that has drifted is only named", async () => {
  const [live, declared] = ["one", "two"].map((ciphertext) => ({
    ...file,
    content: { [SIGNATURE_KEY]: "", ciphertext },
  }));
  const secret = step("croft:host:File", "key", live, declared);
  expect((await summary(refreshOf(secret), secret))[1]).toMatch(/: \[secret\] -> \[secret\]$/);
});

test("hosts with the same restart share a line", async () => {
  const steps = ["a", "b", "c"].map((host) => {
    const inputs = { access: { host }, unit: "dns.service", active: true };
    return step(
      "croft:host:Service",
      host,
      { ...inputs, restartOn: { a: "1" } },
      { ...inputs, restartOn: { a: "2" } },
    );
  });
  expect(await summary(...steps)).toEqual(["~ hosts a, b, c: restart dns.service"]);
});

test("an OSD's disk is destroyed only with `erase`, and so are the volumes that it names", async () => {
  const osd = (disk: string, erase: boolean) =>
    step("croft:storage:CephOsd", disk, { access: { host: "nas" }, disk, erase });
  const volumes = "croft:volumes:Volumes$croft:volumes:LocalVolumes";
  expect(
    await summary(
      osd("/dev/a", false),
      osd("/dev/b", true),
      step(volumes, "volumes", { erased: ["git/old"] }, { erased: ["git/old", "wiki/db"] }),
    ),
  ).toEqual([
    "~ host nas: delete the OSD on /dev/a of nas, the OSD on /dev/b of nas",
    "    DESTROYS DATA: wipe the disk /dev/b",
    "~ volumes: prepare the folders of local volumes",
    "    DESTROYS DATA: erase the data of wiki/db",
  ]);
});

test("a firewall that goes, or no longer drops other ports, is an exposure", async () => {
  const withRules = (rules: string) => ({ access: { host: "edge" }, rules });
  const closed = withRules("tcp dport { 22 } accept\n\t\tdrop\n");
  const summaryWith = (rules?: string) =>
    summary(step("croft:host:Firewall", "edge", closed, rules ? withRules(rules) : undefined));
  const exposure = ["~ host edge: EXPOSES: open edge to connections from outside the mesh"];
  expect(await summaryWith()).toEqual(exposure);
  expect(await summaryWith("udp dport 8472 drop\n")).toEqual(exposure);
  expect(await summaryWith("\t\tdrop\n")).toEqual(["~ host edge: update the firewall"]);
});

test("what a read has found is shown, also if only Helm has a step", async () => {
  const inputs = { release: "wiki", namespace: "wiki" };
  const unchanged = step(objects, "releases-wiki", inputs, inputs);
  const upgrade = step(
    helm,
    "releases-wiki",
    { name: "wiki", values: 1 },
    { name: "wiki", values: 2 },
  );
  expect(
    await summary(about(unchanged, "wiki: db changes memory; db restarts"), unchanged, upgrade),
  ).toEqual(["~ release wiki: db changes memory; db restarts"]);
});

test("a chart that gains privileges or loses the login of its Ingresses says so", async () => {
  const withChart = (privileges: string[], ingress: object) => ({
    release: "agent",
    namespace: "agent",
    chart: { privileges, nodePorts: [], edits: { ingress } },
  });
  const upgrade = step(
    objects,
    "releases-agent",
    withChart(["DaemonSet a mounts the host path /var/log"], { logins: {} }),
    withChart(
      ["DaemonSet a mounts the host path /var/log", "DaemonSet a has the privileged container b"],
      {},
    ),
  );
  expect(await summary(upgrade)).toEqual([
    "~ release agent: EXPOSES: remove the login of its chart's Ingresses",
    "    EXPOSES: give its chart access to the nodes: DaemonSet a has the privileged container b",
  ]);
});

test("a node port that a chart gains is an exposure, which its warning does not repeat", async () => {
  const withPorts = (...nodePorts: string[]) => ({
    release: "shop",
    namespace: "shop",
    chart: { privileges: [], nodePorts, edits: {} },
  });
  const upgrade = step(
    objects,
    "releases-shop",
    withPorts("port 1"),
    withPorts("port 1", "port 2"),
  );
  const warnings = ["EXPOSES: open port 2 (release shop)\n", "EXPOSES: open port 3\n"];
  expect(
    await summary(...warnings.map((text) => about(upgrade, text, "warning")), upgrade),
  ).toEqual(["~ release shop: EXPOSES: open port 2", "warning: EXPOSES: open port 3"]);
});

test("the privileges and node ports that a chart has in the state of an older Croft are no gain", async () => {
  const older = { release: "agent", namespace: "agent", chart: { edits: {} } };
  const lists = { privileges: ["mounts the host path /"], nodePorts: ["port 1"] };
  const declared = { ...older, chart: { edits: {}, ...lists } };
  expect(String(await summary(step(objects, "agent", older, declared)))).not.toContain("EXPOSES");
});

test("a drift line never has the same value on both sides", async () => {
  const type = "kubernetes:apps/v1:Deployment";
  const declared = { spec: { path: "/var/lib/postgresql" } };
  const driftWith = async (outputs: object) => {
    const { metadata } = step(`croft:a:A$${type}`, "db", { spec: {} }, declared).resourcePreEvent;
    const old = { custom: true, inputs: declared, outputs };
    const event = { resourcePreEvent: { metadata: { ...metadata, old } } };
    return (await summary(refreshOf(event), event))[1];
  };
  expect(await driftWith({ spec: { path: "/data" } })).toBe(
    "    drift: Deployment spec.path: /data -> /var/lib/postgresql",
  );
  expect(await driftWith(declared)).toBe("    drift: Deployment spec.path: differs");
});

test("Croft's bookkeeping and Helm's values are no drift", async () => {
  const events = [
    step(
      ofReleases("croft:releases:ReleaseCheck"),
      "releases-db",
      { release: "db", unfinished: true },
      { release: "db", unfinished: false },
    ),
    step(helm, "releases-db", { name: "db", values: 1 }, { name: "db", values: 2 }),
    step(
      ofReleases("croft:releases:ReleaseData"),
      "releases",
      { volumes: {}, awaited: [] },
      { volumes: {}, awaited: [{ folder: "/a" }] },
    ),
  ];
  expect(await summary(...events.map(refreshOf), ...events)).toEqual([
    "~ release db: finish its last change",
  ]);
});

test("a description that throws prints its error and the raw step", async () => {
  const broken = step("croft:host:File", "nas-hosts", { content: "a" }, { content: "b" });
  expect(await summary(broken)).toEqual([
    `~ host: update ${broken.resourcePreEvent.metadata.urn} (content)`,
    expect.stringMatching(
      /^error: Croft cannot describe the step of nas-hosts: TypeError: .*'host'/,
    ),
  ]);
});

test("a resource of the owner's own is named by its type", async () => {
  const { metadata } = step("other:index:Thing", "mine", { size: 1 }, { size: 2 }).resourcePreEvent;
  const urn = "urn:pulumi:home::croft::other:index:Thing::mine";
  expect(await summary({ resourcePreEvent: { metadata: { ...metadata, urn } } })).toEqual([
    "~ other resources: update Thing mine (size 1 -> 2)",
  ]);
});

test.each(inventories)("each resource of %s describes each of its steps", async (stack) => {
  const recording = await recordingOf(stackDocument(stack));
  const seen = new Set<string>();
  for (const event of eventsBetween(undefined, recording)) {
    if (!("resourcePreEvent" in event)) continue;
    const { urn, new: state } = event.resourcePreEvent.metadata;
    const [, , types = "", name = ""] = urn.split("::");
    if (seen.has(types)) continue;
    seen.add(types);
    const { inputs } = state!;
    const own = types.slice(types.indexOf("$") + 1);
    for (const [live, declared] of [
      [undefined, inputs],
      [inputs, { ...inputs, size: 1 }],
      [inputs],
    ]) {
      const lines = await summary(step(own, name, live, declared));
      expect(lines.join("\n"), urn).toMatch(/^[-+~] /);
      expect(lines.join("\n"), urn).not.toMatch(/error:|undefined|\[object/);
    }
  }
  expect(seen.size).toBeGreaterThan(20);
});

test.each(inventories)("%s is described while its outputs are unknown", async (stack) => {
  const known = await recordingOf(stackDocument(stack));
  const unknown = await recordingOf(stackDocument(stack), "all");
  for (const before of [undefined, known]) {
    const text = (await summary(...eventsBetween(before, unknown))).join("\n");
    expect(text).toMatch(/^[+~] host/m);
    expect(text).not.toMatch(/error:|undefined|\[object|ciphertext|4dabf18/);
  }
});

test("warnings and errors follow the changes", async () =>
  expect(
    (
      await summary(about(edited, "mind this\n", "warning"), about(edited, "no\n", "error"), edited)
    ).slice(1),
  ).toEqual(["warning: mind this", "error: nas-hosts: no"]));

test("Pulumi's options for its output keep that output", () =>
  expect(
    [["--target", "**::a"], ["--json"], ["--diff"], ["--skip-preview"]].map(allowsSummary),
  ).toEqual([true, false, false, false]));
