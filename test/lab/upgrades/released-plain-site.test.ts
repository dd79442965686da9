/**
 * A site of Croft 0.5.0 without `defaults` follows the changelog, one refusal after another. Each
 * test continues where the one before has ended. Not proved here: several nodes, and a site that
 * the internet visits.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { chartYaml, writeFolder } from "../../support/charts";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { connections, server } from "../support/connections";
import { labImage } from "../support/images";
import { addressIn, inventoryOf, kubernetes } from "../support/own-site";
import { forwardAuth, patiently, serving } from "../support/policy-site";
import { expectNothingLost } from "../support/released";
import { copyInventory, releasedProject, updateCroft } from "../support/released-project";
import { LabSite } from "../support/site";

const stack = "unflagged";
const chart = ".croft/shop";
let project: string;
let site: LabSite;
const { refusal, rows } = bookOn(() => site, stack);

const template = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: shop }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: {{ .Values.type }}
  selector: { app: shop }
  ports: [{ port: 8080{{ if eq .Values.type "NodePort" }}, nodePort: 30080{{ end }} }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: ${labImage("flannel")}
          command: [perl, -e, {{ toJson .Values.server }}, "8080"]
          env: [{ name: STATUS, value: "{{ .Values.status }}" }]
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: shop } }]
`;

function writeChart(folder: string): void {
  writeFolder(join(folder, chart), {
    ...chartYaml("shop"),
    "values.yaml": { server, type: "NodePort", status: 200 },
    "templates/all.yaml": template,
  });
}

const inventory = parseDocument(
  inventoryOf(
    stack,
    { one: ["control-plane", "worker"] },
    {
      kubernetes,
      web: { domain: "home.internal", certificates: "own", forwardAuth },
      volumes: { defaultHost: "one" },
      releases: {
        book: guestbook,
        portal: { ...serving("one", 8080), environment: { STATUS: "401" } },
        queue: serving("one", 5672),
        worker: serving("one", 8080),
        shop: { chart, page: { name: "shop", service: "shop", port: 8080, login: {} } },
      },
    },
  ),
);

/** Undefined deletes a field. */
function edit(changes: Record<string, unknown>): void {
  for (const [path, value] of Object.entries(changes))
    if (value === undefined) inventory.deleteIn(path.split("."));
    else inventory.setIn(path.split("."), inventory.createNode(value));
  LabSite.declare(stack, String(inventory));
  copyInventory(project, stack);
}

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const orders = () => kubectl("-n default exec deployment/shop -- cat /data/orders");
const nodePort = () => site.fetch(`http://${addressIn(stack, 11)}:30080/`);

beforeAll(async () => {
  writeChart(".");
  // The lab's mirror gets what both versions need.
  LabSite.declare(stack, String(inventory));
  project = releasedProject("a988eb91", stack);
  site = (await LabSite.bare(stack)).in(project, {});
  writeChart(project);
  edit({ defaults: undefined, "kubernetes.parallelReleases": undefined });
  await site.up();
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

test("Croft 0.5.0 has put the chart into `default`, open to every pod and around its login", async () => {
  // Writes the kubeconfig.
  await LabSite.unopened(stack).lab("env");
  await rows("written by 0.5.0");
  await kubectl("-n default exec deployment/shop -- sh -c 'echo first >/data/orders'");
  expect(await nodePort()).toBe("hello\n");
  expect(await connections(site, "worker", { shop: "shop.default:8080" })).toEqual({
    shop: "open",
  });
});

test("each step of the changelog is asked for before anything changes", async () => {
  updateCroft(project);
  writeChart(project);
  expect(await refusal()).toMatch(
    /defaults: is missing; write a line like `defaults: 2027`.* CHANGELOG.md/,
  );
  edit({ defaults: 2027 });
  expect(await refusal()).toContain("kubernetes.parallelReleases: is missing");
  edit({ "kubernetes.parallelReleases": 2 });
  expect(await refusal()).toContain(
    "the chart's Service shop opens port 8080 to the home network without the login",
  );
  edit({ "releases.shop.values": { type: "ClusterIP" } });
  expect(await refusal()).toContain("the chart shop is installed in the namespace default");
  edit({ "releases.shop.namespace": "default" });
  expect(await refusal()).toContain(
    "would look for default/shop on one, but its data are on shared storage",
  );
  edit({ "volumes.localCharts": false });
});

test("an Ingress from kubectl, which 0.5.0 has served to everybody, has to choose", async () => {
  await kubectl(
    "-n queue create ingress own --class croft-web --rule 'own.home.internal/*=queue:5672'",
  );
  const output = await refusal();
  expect(output).toContain("the Ingress queue/own is open to everybody, and does not say so");
  await kubectl(/`npx croft kubectl -- ([^`]*)`/.exec(output)![1]!);
});

test("a client that the new policies would cut off is named, although no setting shows it", async () => {
  await kubectl(
    "-n worker exec deployment/worker -- bash -c 'exec 3<>/dev/tcp/queue.queue/5672; sleep 3600 >/dev/null 2>&1 & echo $! >/tmp/holder'",
  );
  expect(await refusal()).toContain(
    "worker is connected to port 5672 of queue, whose new network policy would cut it off; add worker to releases.queue.networkPolicy.from",
  );
  edit({ "releases.queue.networkPolicy": { from: ["worker"] } });
  // The server answers one client at a time.
  await kubectl("-n worker exec deployment/worker -- bash -c 'kill $(cat /tmp/holder)'");
});

test("it is then taken over with its rows and its files, and the chart is isolated where it is", async () => {
  expectNothingLost(await site.preview());
  await site.up();
  expect([await rows(), await orders(), await nodePort()]).toEqual([
    ["written by 0.5.0"],
    "first\n",
    undefined,
  ]);
  await expect
    .poll(
      () => connections(site, "worker", { shop: "shop.default:8080", queue: "queue.queue:5672" }),
      patiently,
    )
    .toEqual({ shop: "dropped", queue: "open" });
  expect(await site.preview()).toEqual([]);
});

test("no run succeeds while the chart's web app gives a server error", async () => {
  edit({ "releases.shop.values.status": 500 });
  for (const attempt of ["first", "second"])
    expect((await site.tryUp()).output, attempt).toContain(
      "shop does not work after this edit: https://shop.home.internal gives error 500",
    );
  edit({ "releases.shop.healthcheck": "none" });
  await site.up();
  expect(await site.preview()).toEqual([]);
});

test("the chart's volume in `default` is found when the chart is installed again", async () => {
  edit({ "releases.shop": undefined });
  await site.up();
  edit({ "releases.shop": { chart, values: { type: "ClusterIP" } } });
  expect(await refusal()).toContain("the chart shop has the volume shop in the namespace default");
  edit({ "releases.shop.namespace": "default" });
  await site.up();
  expect(await orders()).toBe("first\n");
});
