/**
 * Releases from images, from their inventory fields to the objects that Helm renders. That they run
 * is shown in test/lab/applications/image-releases.test.ts.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { catalogue } from "#artifacts/catalogue";
import { statedIn, versionsOf } from "#artifacts/stated";
import { imageFaults } from "#components/releases/containers/images";
import { secretValueFaults } from "#components/releases/secrets/validate";
import { claimName, podLabels } from "#components/releases/containers/containers";
import { generatedSecret } from "#components/releases/secrets/secrets";
import { claimsVolumes } from "#components/data/volumes/plan";
import { parseImage } from "#inventory/image-reference";
import { everyArtifact } from "../../support/artifacts";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { pod, renderedChart } from "../support/rendered-chart";
import { has } from "../../support/prerequisites";

const image = "mariadb:11.8";
const web = { domain: "lab.internal", certificates: "own" };
const siteWith = (releases: object) => siteOf({ ...stackDocument("lab"), web, releases });

test.each([
  ["mariadb:1", "docker.io/library/mariadb"],
  ["docker.io/mariadb:1", "docker.io/library/mariadb"],
  ["nodered/node-red:1", "docker.io/nodered/node-red"],
  ["ghcr.io/a/b/c:1", "ghcr.io/a/b/c"],
  ["nas:5000/own:1", "nas:5000/own"],
])("%s is in %s", (text, repository) => expect(parseImage(text)).toEqual({ repository, tag: "1" }));

test("each image is locked once, unless the inventory has its digest", () => {
  const pinned = { image: `redis:8@sha256:${"a".repeat(64)}` };
  const releases = { one: { image }, two: { programs: { db: { image }, pinned } } };
  const rows = catalogue(versionsOf(statedIn({ releases: { ...releases, empty: null } })));
  expect(
    rows.filter(({ name }) => name.includes("/")).map((row) => `${row.source} ${row.architecture}`),
  ).toEqual(["docker.io/library/mariadb:11.8 amd64", "docker.io/library/mariadb:11.8 arm64"]);
  const site = siteWith(releases);
  const reason =
    'docker.io/library/mariadb:11.8 has no digest in the lock file; add it with "npx croft lock"';
  expect(imageFaults(site, everyArtifact(site))).toEqual([]);
  expect(imageFaults(site, { ...everyArtifact(site), lock: [] })).toEqual([
    { path: "releases.one", reason },
    { path: "releases.two", reason },
  ]);
});

// Broken by: any new rule, after which containers would lose their data, or the passwords to them.
test("names of claims and generated secrets stay as they are", () => {
  expect(claimName("db", "/var/lib/My_sql")).toBe("db-var-lib-my-sql");
  expect(claimName("db", `/${"a".repeat(70)}`)).toMatch(/^db-a{51}-[0-9a-f]{8}$/);
  // RFC 4231, test case 2.
  expect(generatedSecret("Jefe", "what do ya want for nothing?")).toBe(
    "5bdcc146bf60754e6a042426089575c7",
  );
});

test("only a size claims a volume", () => {
  const { releases } = siteWith({
    one: { image, volumes: { "/a": "1Gi" } },
    two: { image, volumes: { "/a": { path: "/srv/home/a" } } },
  });
  expect(releases.map(claimsVolumes)).toEqual([true, false]);
});

test("each missing setting is refused once, with the command that sets it", () => {
  const secrets = { db: "generated", root: "generated", smtp: "given" };
  expect(secretValueFaults(siteWith({ wiki: { image, secrets } }), new Map())).toEqual([
    {
      path: "releases.wiki.secrets.db",
      reason: expect.stringContaining("run `pulumi config set --secret croft:secretSeed`"),
    },
    {
      path: "releases.wiki.secrets.smtp",
      reason: `is not in the stack's configuration; run "npx croft secret set wiki.smtp"`,
    },
  ]);
});

test("secret values are Pulumi secrets, and a chart's Secret comes before it", async () => {
  const releases = {
    wiki: {
      chart: "charts/visits",
      secrets: { smtp: "given" },
      values: { mail: ["x", "me:$(secret:smtp)"] },
    },
    db: { image, environment: { SMTP: "$(secret:wiki.smtp)" } },
  };
  const made = await recordingOf({ ...stackDocument("lab"), releases });
  const helm = "kubernetes:helm.sh/v3:Release";
  expect(
    made.of(helm).map(({ name, inputs, secrets }) => [name, inputs["chart"], secrets]),
  ).toEqual([
    ["releases-db", "charts/programs", ["values.secrets"]],
    ["releases-wiki", "charts/visits", ["values.mail[1]"]],
    ["releases-wiki.secrets", "charts/programs", ["values.secrets"]],
  ]);
  const { inputs, dependsOn } = made.lookUp("croft:releases:ReleaseObjects", "releases-wiki");
  expect(inputs["values"]).toMatchObject({ mail: ["x", "me:value of wiki.smtp"] });
  expect(dependsOn).toContain(`${helm} releases-wiki.secrets`);
});

describe.runIf(has("helm"))("the chart", () => {
  const rendered = (wiki: object, secrets = {}) => renderedChart(siteWith({ wiki }), { secrets });

  test("`latest` starts without its registry, and the pods of other tags stay as they are", () => {
    const policyOf = (tag: string) =>
      /"imagePullPolicy":"(\w+)"/.exec(JSON.stringify(rendered({ image: `wiki:${tag}` })))?.[1];
    expect([policyOf("latest"), policyOf("1.0")]).toEqual(["IfNotPresent", undefined]);
  });

  test("a health check replaces the port's, and folders in memory of one size stay apart", () => {
    const { "Deployment wiki": deployment } = rendered({
      image,
      ports: [80],
      healthcheck: ["test", "$(id)"],
      capabilities: { add: ["NET_ADMIN"], drop: ["ALL"] },
      readOnlyRoot: true,
      tmpfs: { "/dev/shm": "64Mi", "/tmp": "64Mi" },
    });
    const folder = { emptyDir: { medium: "Memory", sizeLimit: "64Mi" } };
    const container = {
      readinessProbe: { exec: { command: ["test", "$$(id)"] } },
      securityContext: {
        capabilities: { add: ["NET_ADMIN"], drop: ["ALL"] },
        readOnlyRootFilesystem: true,
      },
      volumeMounts: [{ mountPath: "/dev/shm" }, { mountPath: "/tmp" }],
    };
    expect(deployment).toMatchObject(pod({ containers: [container], volumes: [folder, folder] }));
    expect(JSON.stringify(deployment)).not.toContain("tcpSocket");
  });

  test("one image is a Deployment and a Service, with texts as they are written", () => {
    const objects = rendered({
      image,
      page: { name: "wiki", port: 80 },
      ports: ["53/udp", "80/tcp"],
      command: ["$(date)", ""],
      environment: { BIG: 10000000, EMPTY: "", HASH: "$2y$$", ON: true },
    });
    expect(Object.keys(objects)).toEqual(["Service wiki", "Deployment wiki"]);
    expect(objects["Service wiki"]!["spec"]).toMatchObject({
      selector: podLabels("wiki", { pod: "wiki" }),
      ports: [
        { port: 80, protocol: "TCP" },
        { port: 53, protocol: "UDP" },
      ],
    });
    const container = {
      image: expect.stringMatching(/^docker.io\/library\/mariadb:11.8@sha256:\w{64}$/),
      args: ["$$(date)", ""],
      env: [{ value: "10000000" }, { name: "EMPTY" }, { value: "$2y$$$" }, { value: "true" }],
      readinessProbe: { tcpSocket: { port: 80 } },
      resources: { limits: { memory: "1Gi" } },
    };
    expect(objects["Deployment wiki"]).toMatchObject(pod({ containers: [container] }));
  });

  test("a volume has one writer at a time, unless containers share it", () => {
    const sharing = { image, volumes: { "/html": { size: "1Gi", name: "html" } } };
    const objects = rendered({
      programs: {
        db: { image, volumes: { "/data": "2Gi" } },
        app: sharing,
        cron: structuredClone(sharing),
      },
    });
    const labels = { "volume.croft.internal/db-data": "writer" };
    const podAntiAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: { matchLabels: labels } }],
    };
    expect(objects["Deployment db"]!["spec"]).toMatchObject({
      strategy: { type: "Recreate" },
      template: { metadata: { labels }, spec: { affinity: { podAntiAffinity } } },
    });
    expect(objects["Deployment app"]).not.toHaveProperty("spec.template.spec.affinity");
    expect(Object.keys(objects).filter((key) => key.includes("Claim"))).toEqual([
      "PersistentVolumeClaim db-data",
      "PersistentVolumeClaim html",
    ]);
  });

  test("containers with one network have one pod, its owner starts first, and only that with devices is privileged", () => {
    const objects = rendered({
      programs: {
        app: {
          image,
          network: "vpn",
          ports: [80],
          user: "7:8",
          volumes: { "/a": { path: "/srv/home/a" } },
        },
        vpn: { image, devices: ["/dev/ttyUSB0"], host: "node2" },
      },
    });
    expect(objects["Service app"]).toHaveProperty(
      "spec.selector",
      podLabels("wiki", { pod: "vpn" }),
    );
    expect(objects["Deployment vpn"]).toHaveProperty(
      "spec.template.spec.containers.1.securityContext",
      { runAsUser: 7, runAsGroup: 8 },
    );
    expect(objects["Deployment vpn"]).toMatchObject(
      pod({
        nodeSelector: { "kubernetes.io/hostname": "node2" },
        initContainers: [{ args: ["7:8", "/srv/home/a"], env: [{ value: "/srv/home" }] }],
        containers: [{ name: "vpn", securityContext: { privileged: true } }, { name: "app" }],
      }),
    );
  });

  test("a changed secret or file restarts the containers that have it, and no other", () => {
    const of = (word: string, text: string) => {
      const programs = {
        env: { image, environment: { URL: "me:$(secret:word)@db" } },
        file: { image, files: { "/etc/a": `${text}$(secret:word)` } },
        other: { image, files: { "/etc/a": "a" } },
      };
      return rendered({ secrets: { word: "given" }, programs }, { word });
    };
    const first = of('$&"\n', "a");
    const restarted = (next: typeof first) =>
      Object.keys(next).filter(
        (key) =>
          key.startsWith("Deployment") && JSON.stringify(next[key]) !== JSON.stringify(first[key]),
      );
    expect(first["Secret env-environment"]!["data"]).toEqual({ URL: btoa('me:$&"\n@db') });
    expect(restarted(of("new", "a"))).toEqual(["Deployment env", "Deployment file"]);
    expect(restarted(of('$&"\n', "b"))).toEqual(["Deployment file"]);
  });
});

describe("the preparation of folders", () => {
  const cwd = mkdtempSync(join(tmpdir(), "croft-prepare-"));
  const script = join(process.cwd(), "charts/programs/prepare.sh");
  afterAll(() => rmSync(cwd, { recursive: true }));

  test("creates nothing below a mount point without its mount", () => {
    const env = { ...process.env, CEPHFS: cwd };
    const { stdout } = spawnSync("sh", [script, "-", "early"], { cwd, env, timeout: 3000 });
    expect(String(stdout)).toContain(`waiting for the host to mount ${cwd}`);
    expect(existsSync(join(cwd, "early"))).toBe(false);
  });

  test.runIf(has("root"))("changes the owner only of empty folders that belong to root", () => {
    mkdirSync(join(cwd, "full/films"), { recursive: true });
    execFileSync("sh", [script, "7:8", "new one", "9:9", "new one", "7:8", "full", "-", "plain"], {
      cwd,
    });
    expect(["new one", "full", "plain"].map((name) => statSync(join(cwd, name)).uid)).toEqual([
      7, 0, 0,
    ]);
  });
});
