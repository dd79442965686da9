/**
 * Changes of a chart that Helm alone gets wrong, with plain Pulumi on the site that `init` writes.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { chartYaml, writeFolder } from "../../support/charts";
import { bookOn } from "../support/book";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";

const stack = "changes";
const chart = ".croft/changing";
let site: LabSite;
const { must, refusal } = bookOn(() => site, stack);

/**
 * It logs its start and its slow end to the volume, which shows whether two pods have overlapped.
 */
const container = (volume: string) => `
        - name: main
          image: ${labImage("flannel")}
          command:
            - sh
            - -c
            - '[ "$SIGNUPS" != broken ] || { echo unknown mode; exit 1; }; echo start >>/data/log;
              trap "sleep 2; echo end >>/data/log; exit" TERM; sleep infinity & wait'
          volumeMounts: [{ name: ${volume}, mountPath: /data }]`;

const template = `
apiVersion: v1
kind: ConfigMap
metadata: { name: notes }
data: { SIGNUPS: "{{ .Values.signups }}" }
---
apiVersion: v1
kind: Secret
metadata: { name: notes }
stringData: { PASSWORD: "{{ .Values.password }}", SALT: "{{ randAlphaNum 20 }}" }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: notes }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: notes }
spec:
  replicas: 1
  selector: { matchLabels: { {{ .Values.label }}: notes } }
  template:
    metadata:
      labels: { {{ .Values.label }}: notes }
      {{- if .Values.checksum }}
      annotations: { checksum: {{ sha256sum .Values.signups }} }
      {{- end }}
    spec:
      containers:${container("data")}
          envFrom: [{ configMapRef: { name: notes } }, { secretRef: { name: notes-secrets } }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: notes } }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  replicas: 1
  serviceName: store
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
  selector: { matchLabels: { {{ .Values.label }}: store } }
  template:
    metadata: { labels: { {{ .Values.label }}: store } }
    spec:
      containers:${container("{{ .Values.template }}")}
          envFrom: [{ secretRef: { name: notes } }]
  volumeClaimTemplates:
    - metadata: { name: {{ .Values.template }} }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: {{ .Values.size }} } } }
{{- if .Values.hook }}
---
apiVersion: batch/v1
kind: Job
metadata: { name: migrate, annotations: { helm.sh/hook: pre-upgrade } }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: ${labImage("flannel")}, command: [getent, hosts, store-0.store] }]
{{- end }}
---
apiVersion: v1
kind: Service
metadata: { name: store }
spec: { clusterIP: None, selector: { {{ .Values.label }}: store } }
{{- if .Values.route }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: notes }
{{- end }}
`;

const writeChart = (version: string, label: string) =>
  writeFolder(chart, {
    ...chartYaml("notes", version),
    "values.yaml": { label, signups: "open", password: "former", template: "data", size: "100Mi" },
    "templates/all.yaml": template,
  });

let values = {};
let secrets: object = { TOKEN: "generated" };
function edit(changes: object): void {
  values = { ...values, ...changes };
  declareInitSite(stack, { edits: { "releases.notes": { chart, values, secrets } } });
}

const kubectl = async (args: string) =>
  (await site.on("workstation", `kubectl -n notes ${args}`)).trim();
const inNotes = (text: string) => kubectl(`exec deployment/notes -- ${text}`);
const inStore = (text: string) => kubectl(`exec store-0 -- ${text}`);
const claims = () => kubectl("get pvc -o jsonpath={..metadata.uid}");

/**
 * How often the Deployment and the StatefulSet have started, each time after the former pod's end.
 */
async function starts(): Promise<number[]> {
  const logs = await Promise.all([inNotes("cat /data/log"), inStore("cat /data/log")]);
  for (const log of logs) expect(log).toMatch(/^(start\nend\n)*start$/);
  return logs.map((log) => log.match(/start/g)!.length);
}

async function preview(): Promise<string> {
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code, stdout + stderr).toBe(0);
  return stdout + stderr;
}

beforeAll(async () => {
  writeChart("1.0.0", "component");
  edit({});
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

test("a changed ConfigMap or Secret restarts its pods once, and a generated password restarts none", async () => {
  edit({ signups: "closed" });
  expect((await preview()).match(/\w+ \w+ restarts for/g)).toEqual([
    "Deployment notes restarts for",
  ]);
  await site.up();
  expect([await inNotes("printenv SIGNUPS"), await starts()]).toEqual(["closed", [2, 1]]);

  edit({ signups: "invited", checksum: true, password: "present" });
  await site.up();
  expect([await inStore("printenv PASSWORD"), await starts()]).toEqual(["present", [3, 2]]);

  edit({ checksum: false });
  await site.up();
  expect(await starts()).toEqual([4, 2]);
  expect(await site.preview()).toEqual([]);
});

test("other claim templates recreate a StatefulSet on its claims, and a renamed one is refused", async () => {
  const before = await claims();
  edit({ template: "other" });
  expect(await refusal()).toContain("would start on the empty volume notes/other-store-0");
  edit({ template: "data", size: "200Mi" });
  expect(await preview()).toContain("StatefulSet store cannot be changed in place");
  await site.up();
  expect([await claims(), await starts()]).toEqual([before, [4, 3]]);
});

test("a chart with other selectors is recreated after its backup, and can be rolled back", async () => {
  const before = await claims();
  await inStore("sh -c 'echo old >/data/row'");
  writeChart("2.0.0", "controller");
  const output = await preview();
  expect(output).toContain("backed up first");
  expect(output).toContain("Deployment notes cannot be changed in place");
  await site.up();
  expect([await claims(), await starts()]).toEqual([before, [5, 4]]);
  expect(await site.preview()).toEqual([]);

  await inStore("sh -c 'echo new >/data/row'");
  writeChart("1.0.0", "component");
  await must("rollback", "notes", "--yes");
  expect([await claims(), await inStore("cat /data/row")]).toEqual([before, "old"]);
  expect(await site.preview()).toEqual([]);
});

test("a change of the Secret `RELEASE-secrets` restarts its pods, and only once beside a new template", async () => {
  const [notes = 0, store] = await starts();
  secrets = { ...secrets, SECOND: "generated" };
  edit({});
  expect(await preview()).toContain("Deployment notes restarts for its new configuration");
  await site.up();
  expect(await inNotes("printenv SECOND")).toHaveLength(32);
  expect(await starts()).toEqual([notes + 1, store]);

  secrets = { ...secrets, THIRD: "generated" };
  edit({ checksum: true });
  await site.up();
  expect(await inNotes("printenv THIRD")).toHaveLength(32);
  expect(await starts()).toEqual([notes + 2, store]);
  expect(await site.preview()).toEqual([]);
});

test("a pod that is deleted has ended before its successor starts", async () => {
  const [notes = 0, store] = await starts();
  await kubectl("delete pod -l component=notes");
  await kubectl("rollout status deployment/notes");
  expect(await starts()).toEqual([notes + 1, store]);
});

test("a pre-upgrade hook finds the old pods of a workload that is recreated", async () => {
  const before = await claims();
  edit({ hook: true, size: "300Mi" });
  await site.up();
  expect([await claims(), await inStore("cat /data/row")]).toEqual([before, "old"]);
  expect(await site.preview()).toEqual([]);
  edit({ hook: false });
  await site.up();
});

test("a route without its CRD is refused until it is turned off", async () => {
  edit({ route: true });
  expect(await refusal()).toMatch(/HTTPRoute notes cannot be created[^]*give the release a `page`/);
  edit({ route: undefined });
  expect(await site.preview()).toEqual([]);
});

test("a configuration on which the pod crashes fails the run with its log, and can be undone", async () => {
  edit({ signups: "broken" });
  expect((await site.tryUp()).output).toMatch(/notes does not start[^]*unknown mode/);
  edit({ signups: "open" });
  await site.up();
  expect(await inNotes("printenv SIGNUPS")).toBe("open");
  expect(await site.preview()).toEqual([]);
});
