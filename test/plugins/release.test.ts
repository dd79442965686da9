import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kubernetesStandIn } from "../../lab/plugins/kubernetes/provider";
import { UNKNOWN } from "../../provider/grpc/sentinels";
import type { Properties } from "../../provider/grpc/wire";
import { freePorts } from "../support/free-ports";
import { StandInClient } from "./support/client";
import { ControlPlane, HELM_BINARY } from "./support/control-plane";
import { has } from "../support/prerequisites";

// Not proved here: waiting for pods, which needs nodes. The lab's tests do that.

const RELEASE = "kubernetes:helm.sh/v3:Release";

const CONFIG_MAP = `apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .Release.Name }} }
data: { greeting: {{ .Values.greeting | quote }}, size: {{ .Values.size | quote }} }
`;

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ .Release.Name }}, namespace: {{ .Release.Namespace }} }
spec:
  replicas: {{ .Values.replicas }}
  selector: { matchLabels: { app: x } }
  template:
    metadata: { labels: { app: x } }
    spec: { containers: [{ name: x, image: x.invalid/x:1 }] }
`;

describe.runIf(has("controlPlane"))("a Helm release", () => {
  let plane: ControlPlane;
  let client: StandInClient;
  let folder: string;
  let chart: string;
  let inputs: Properties;

  beforeAll(async () => {
    process.env["HELM"] = HELM_BINARY;
    plane = await ControlPlane.start();
    client = await StandInClient.start(kubernetesStandIn());
    await client.configure({ kubeconfig: plane.kubeconfig() });
    folder = mkdtempSync(join(tmpdir(), "croft-release-"));
    chart = join(folder, "hello");
    mkdirSync(join(chart, "templates"), { recursive: true });
    writeFileSync(join(chart, "values.yaml"), "greeting: hello\nsize: 1\nreplicas: 0\n");
    writeFileSync(join(chart, "templates", "map.yaml"), CONFIG_MAP);
    writeFileSync(join(chart, "templates", "deployment.yaml"), DEPLOYMENT);
    writeChart("1.2.3");
    const checked = await client.check(RELEASE, {
      chart,
      name: "hi",
      namespace: "greetings",
      createNamespace: true,
      values: { greeting: "moin", nested: { list: [1, 2] } },
      timeout: 20,
      compat: "true",
    });
    expect(checked.failures).toEqual([]);
    inputs = checked.inputs;
  });

  afterAll(async () => {
    await client?.stop();
    await plane?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  function writeChart(version: string): void {
    const text = `apiVersion: v2\nname: hello\nversion: ${version}\nappVersion: "9"\n`;
    writeFileSync(join(chart, "Chart.yaml"), text);
  }

  function helm(...args: string[]): string {
    const kubeconfig = join(folder, "kubeconfig");
    writeFileSync(kubeconfig, plane.kubeconfig(), { mode: 0o600 });
    const all = [...args, "--namespace", "greetings", "--kubeconfig", kubeconfig];
    return execFileSync(HELM_BINARY, all, { encoding: "utf8", stdio: "pipe" });
  }

  function values(): unknown {
    return JSON.parse(helm("get", "values", "hi", "-o", "json"));
  }

  test("check fills in all defaults and the chart's version", () => {
    expect(inputs).toMatchObject({ version: "1.2.3", atomic: false, description: "", timeout: 20 });
    expect(inputs).not.toHaveProperty("compat");
  });

  test("check refuses unsupported inputs and a missing chart", async () => {
    const wrong = { chart: "./nowhere", values: {}, wait: true, repositoryOpts: { password: "x" } };
    expect((await client.check(RELEASE, wrong)).failures).toEqual([
      "repositoryOpts: passwords are not part of this stand-in for the kubernetes plugin",
      "wait: is not an input of a release",
    ]);
    expect((await client.check(RELEASE, { chart: "./nowhere" })).failures).toEqual([
      'chart: path "./nowhere" not found; check the chart name and repository configuration.',
    ]);
  });

  test("a name is generated once, and kept", async () => {
    const first = (await client.check(RELEASE, { chart })).inputs;
    expect(first["name"]).toBe("subject-07070707");
    expect(first["namespace"]).toBe("default");
    expect((await client.check(RELEASE, { chart }, { name: "kept" })).inputs["name"]).toBe("kept");
  });

  test("plain values override those from files", async () => {
    const file = join(folder, "values.yaml");
    writeFileSync(file, "greeting: file\nnested: { a: 1, b: 2 }\n");
    const asset = {
      "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
      path: file,
    };
    const news = { chart, valueYamlFiles: [asset], values: { nested: { b: 3 } } };
    expect((await client.check(RELEASE, news)).inputs["values"]).toEqual({
      greeting: "file",
      nested: { a: 1, b: 3 },
    });
  });

  test("a preview creates nothing", async () => {
    const { id, outputs } = await client.create(RELEASE, inputs, true);
    expect([id, outputs["status"], outputs["values"]]).toEqual(["", UNKNOWN, inputs["values"]]);
    expect(helm("list", "-q")).toBe("");
  });

  test("create, read, no changes; values edited by hand are repaired; delete twice", async () => {
    const { id, outputs, refreshBeforeUpdate } = await client.create(RELEASE, inputs);
    // As in the original: to see drift, the engine has to be told to refresh.
    expect([id, refreshBeforeUpdate]).toEqual(["greetings/hi", false]);
    expect(outputs["status"]).toEqual({
      appVersion: "9",
      chart: "hello",
      name: "hi",
      namespace: "greetings",
      revision: 1,
      status: "deployed",
      version: "1.2.3",
    });
    expect(outputs["resourceNames"]).toEqual({
      "ConfigMap/v1": ["hi"],
      "Deployment.apps/apps/v1": ["greetings/hi"],
    });
    let live = await client.read(RELEASE, id, inputs, outputs);
    expect(live.outputs).toEqual(outputs);
    expect(await diff(live.outputs, inputs)).toEqual([]);

    helm("upgrade", "hi", chart, "--reuse-values", "--set", "greeting=tampered,extra=1");
    live = await client.read(RELEASE, id, inputs, live.outputs);
    // As in the original: undeclared values are not seen. They go with the next revision.
    expect(await diff(live.outputs, inputs)).toEqual(["values.greeting"]);

    const states = { id, olds: live.outputs, oldInputs: inputs, news: inputs };
    const mended = await client.update(RELEASE, states);
    expect(values()).toEqual(inputs["values"]);
    expect(await diff(mended, inputs)).toEqual([]);
    expect(mended["status"]).toMatchObject({ revision: 3 });

    const fewer = { greeting: "moin" };
    expect(await diff(mended, { ...inputs, values: fewer })).toEqual(["values.nested"]);

    writeChart("1.3.0");
    const newer = (await client.check(RELEASE, inputs)).inputs;
    expect(await diff(mended, { ...newer, version: "" })).toEqual(["version"]);
    expect(
      await diff(mended, (await client.check(RELEASE, { ...inputs, version: "" })).inputs),
    ).toEqual(["version"]);
    const moved = await client.diff(RELEASE, {
      olds: mended,
      oldInputs: inputs,
      news: { ...inputs, name: "ho" },
    });
    expect(moved.replaces).toEqual(["name"]);
    writeChart("1.2.3");

    await client.delete(RELEASE, id, inputs, mended);
    await client.delete(RELEASE, id, inputs, mended);
    expect(helm("list", "-q", "--all")).toBe("");
    expect((await client.read(RELEASE, id, inputs, mended)).id).toBe("");
  });

  async function diff(olds: Properties, news: Properties): Promise<string[]> {
    return (await client.diff(RELEASE, { olds, oldInputs: inputs, news })).paths.sort();
  }

  test("an existing release cannot be created", async () => {
    helm("install", "hi", chart, "--create-namespace", "--set", "greeting=old");
    await expect(client.create(RELEASE, { ...inputs, replace: true })).rejects.toThrow(
      "cannot re-use a name that is still in use",
    );
    helm("uninstall", "hi");
  });

  test("rejected credentials count as an unreachable cluster", async () => {
    const refused = await StandInClient.start(kubernetesStandIn());
    await refused.configure({
      kubeconfig: plane.kubeconfig("wrong"),
      skipUpdateUnreachable: "true",
    });
    const outputs = { ...inputs, status: { status: "deployed", revision: 1 } };
    expect((await refused.read(RELEASE, "greetings/hi", inputs, outputs)).outputs).toEqual(outputs);
    await expect(refused.create(RELEASE, inputs)).rejects.toThrow("unreachable: Unauthorized");
    await refused.stop();
  });

  // Broken by: trusting the engine, which keeps the previous inputs after a failed update.
  test("a value that a failed update has set and that is no longer declared is a difference", async () => {
    const { outputs } = await client.create(RELEASE, inputs);
    const failing = { ...inputs, values: { ...(inputs["values"] as object), replicas: 1 } };
    const states = { id: "greetings/hi", olds: outputs, oldInputs: inputs };
    await expect(
      client.update(RELEASE, { ...states, news: { ...failing, timeout: 3 } }),
    ).rejects.toThrow(/failed to initialize completely: [^;]*(deadline|timed out)[^;]*$/);
    const left = await client.read(RELEASE, "greetings/hi", inputs, {
      ...outputs,
      __inputs: failing,
    });
    expect(await diff(left.outputs, inputs)).toEqual(["values.replicas"]);
    await client.delete(RELEASE, "greetings/hi", inputs, left.outputs);
  });

  test("a release left pending by a killed run looks unchanged, and blocks the next update", async () => {
    const waiting = { ...inputs, values: { ...(inputs["values"] as object), replicas: 1 } };
    const half = client.create(RELEASE, { ...waiting, timeout: 3 });
    await expect(half).rejects.toThrow(
      'Helm release "greetings/hi" failed to initialize completely',
    );
    const secret = "sh.helm.release.v1.hi.v1";
    setStatus(secret, "pending-install");
    const left = await client.read(RELEASE, "greetings/hi", inputs, {});
    expect(left.outputs["status"]).toMatchObject({ status: "pending-install" });
    expect(await diff(left.outputs, inputs)).toEqual([]);
    const states = { id: "greetings/hi", olds: left.outputs, oldInputs: inputs, news: inputs };
    await expect(client.update(RELEASE, states)).rejects.toThrow("another operation");
    await client.delete(RELEASE, "greetings/hi", inputs, left.outputs);
  });

  /** As Helm itself records it: in the label and in the compressed release. */
  function setStatus(secret: string, status: string): void {
    const script = `
      const { gunzipSync, gzipSync } = require("node:zlib");
      const { execFileSync } = require("node:child_process");
      const kubectl = (args, input) => execFileSync("kubectl", ["--kubeconfig", "${join(folder, "kubeconfig")}", "-n", "greetings", ...args], { input });
      const object = JSON.parse(kubectl(["get", "secret", "${secret}", "-o", "json"]));
      const packed = Buffer.from(Buffer.from(object.data.release, "base64").toString(), "base64");
      const release = JSON.parse(gunzipSync(packed));
      release.info.status = "${status}";
      const again = gzipSync(JSON.stringify(release)).toString("base64");
      object.data.release = Buffer.from(again).toString("base64");
      object.metadata.labels.status = "${status}";
      kubectl(["replace", "-f", "-"], JSON.stringify(object));
    `;
    const path = [join(HELM_BINARY, "..", "..", "..", "bin"), process.env["PATH"]].join(":");
    execFileSync(process.execPath, ["-e", script], { env: { ...process.env, PATH: path } });
  }

  test("an unreachable cluster: a read fails, keeps the last known state, or counts the release as deleted", async () => {
    const [port] = await freePorts(1);
    const lost = await StandInClient.start(kubernetesStandIn());
    const kubeconfig = plane.kubeconfig().replace(`:${plane.port}`, `:${port}`);
    const outputs = { ...inputs, status: { status: "deployed", revision: 1 } };
    await lost.configure({ kubeconfig });
    await expect(lost.read(RELEASE, "greetings/hi", inputs, outputs)).rejects.toThrow(
      "configured Kubernetes cluster is unreachable",
    );
    await lost.configure({ kubeconfig, skipUpdateUnreachable: "true" });
    expect((await lost.read(RELEASE, "greetings/hi", inputs, outputs)).outputs).toEqual(outputs);
    await lost.configure({ kubeconfig, deleteUnreachable: "true" });
    expect((await lost.read(RELEASE, "greetings/hi", inputs, outputs)).id).toBe("");
    await expect(lost.delete(RELEASE, "greetings/hi", inputs, outputs)).rejects.toThrow(
      "unreachable",
    );
    await lost.stop();
  });
});
