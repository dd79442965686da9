/**
 * What a container's fields do to its running pod, and an image from a private registry. The test
 * creates a site of one node, and removes it. Not proved here: a registry with TLS, and workers of
 * two architectures.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { twinNetwork } from "#lab/twin/plan";
import { login, PrivateRegistry } from "../../support/private-registry";
import { labImage } from "../support/images";
import { addressIn } from "../support/own-site";
import { found } from "../support/secrets";
import { LabSite } from "../support/site";

const stack = "fields";
const { gateway } = twinNetwork(stack);
const inventory = {
  site: stack,
  defaults: 2027,
  classes: { box: { architecture: "amd64", roles: ["control-plane", "worker"] } },
  hosts: { solo: { class: "box", address: addressIn(stack, 11), mesh: "10.66.0.11" } },
  mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  kubernetes: { version: "v1.36.8", containerd: "2.3.9" },
};
const declare = (more: object = {}) =>
  LabSite.declare(stack, stringify({ ...inventory, ...more }, { aliasDuplicateObjects: false }));

const shell = (text: string) => ({
  image: labImage("flannel"),
  entrypoint: ["sh", "-c"],
  command: [text],
});
const idle = (start = ":", onStop = ":") =>
  shell(`trap '${onStop}; exit' TERM; ${start}; sleep infinity & wait`);
const volumes = { "/data": { size: "1Gi", name: "order" } };
const note = (word: string) => `echo ${word} >>/data/log`;
const programs = {
  post: {
    ...idle(),
    memory: "unlimited",
    cpu: 0.5,
    hostname: "post.example.org",
    sysctls: { "net.ipv4.tcp_keepalive_time": 123 },
    // Nothing listens there, as before a first-run wizard has been completed.
    ports: [80],
    healthcheck: "none",
  },
  self: { ...idle(), hostname: "self", healthcheck: ["getent", "hosts", "self"] },
  vpn: {
    ...idle(`sleep 8; ${note("tunnel")}; touch /tmp/up`, note("closed")),
    sidecar: true,
    healthcheck: ["test", "-e", "/tmp/up"],
    volumes,
  },
  client: { ...idle(note("client"), `sleep 3; ${note("stopped")}`), network: "vpn", volumes },
  migrate: { ...shell(`sleep 3; ${note("migrated")}`), runBefore: "client", volumes },
};

let site: LabSite;
let registry: PrivateRegistry;
beforeAll(async () => {
  declare({ releases: { app: { programs } } });
  site = await LabSite.raise(stack);
  registry = await PrivateRegistry.start(gateway);
});
afterAll(async () => {
  await registry?.stop();
  await LabSite.remove(stack);
});

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const inside = (pod: string, text: string) =>
  kubectl(`-n app exec deployment/${pod} -- sh -c '${text}'`);

test("a container has its hostname, its sysctls and its limits, and the node keeps its own", async () => {
  const sysctl = "cat /proc/sys/net/ipv4/tcp_keepalive_time";
  expect(await inside("post", `cat /proc/sys/kernel/hostname; ${sysctl}`)).toBe(
    "post.example.org\n123\n",
  );
  expect((await site.on("solo", sysctl)).trim()).toBe("7200");
  const limits = "{.items[0].status.containerStatuses[0].resources.limits}";
  expect(
    await kubectl(`-n app get pods -l app.kubernetes.io/name=post -o jsonpath='${limits}'`),
  ).toBe('{"cpu":"500m"}');
  expect(await site.preview()).toEqual([]);
});

test("a container starts after its sidecar and its init container, and stops before the sidecar", async () => {
  await kubectl("-n app rollout restart deployment/vpn");
  await kubectl("-n app rollout status deployment/vpn --timeout=170s");
  const start = "tunnel\nmigrated\nclient\n";
  expect(await inside("vpn", "cat /data/log")).toBe(`${start}stopped\nclosed\n${start}`);
});

test("a private image is pulled with the stack's login, which appears in no output", async () => {
  // The example application's binary, under a name that the lab's mirror does not have.
  const [name, tag] = labImage("visits").split("/")[1]!.split(":");
  const mirror = /"(http[^"]+)"/.exec(
    await site.on("solo", "cat /etc/containerd/certs.d/_default/hosts.toml"),
  )![1];
  const get = async (path: string) => {
    const headers = { accept: "application/vnd.oci.image.manifest.v1+json" };
    return Buffer.from(
      await (await fetch(`${mirror}/v2/${name}/${path}`, { headers })).arrayBuffer(),
    );
  };
  type Blob = { digest: string };
  const manifest = JSON.parse(String(await get(`manifests/${tag}`))) as {
    config: Blob;
    layers: Blob[];
  };
  const blob = ({ digest }: Blob) => get(`blobs/${digest}`);
  const { config } = JSON.parse(String(await blob(manifest.config))) as { config: object };
  const digest = await registry.pushImage("own/app", "1", [
    { architecture: "arm64" },
    { architecture: "amd64", config, layers: await Promise.all(manifest.layers.map(blob)) },
  ]);
  const { host } = registry;
  const folder = `/etc/containerd/certs.d/${host}`;
  await site.on(
    "solo",
    `mkdir ${folder} && echo 'server = "http://${host}"' >${folder}/hosts.toml`,
  );
  const image = `${host}/own/app:1@sha256:${digest}`;
  const socket = "--runtime-endpoint unix:///run/containerd/containerd.sock";
  expect(await site.on("solo", `! crictl ${socket} pull ${image} 2>&1`)).toContain("authorization");

  declare({
    registries: { [host]: { username: login.username } },
    releases: {
      own: { image, ports: [8080], environment: { VISITS_DIRECTORY: "/", NODE_NAME: "own" } },
    },
  });
  const key = `croft:registryPassword.${host.replace(":", "_")}`;
  await site.run("pulumi", ["config", "set", "--secret", key, login.password]);
  const pulumi = async (args: string) => {
    const { code, stdout, stderr } = await site.run("pulumi", args.split(" "));
    expect(code, stdout + stderr).toBe(0);
    return stdout + stderr;
  };
  let said = await pulumi("up --yes --diff --non-interactive");
  expect(await kubectl("-n own get deployment own -o jsonpath={.status.readyReplicas}")).toBe("1");
  expect(await site.preview()).toEqual([]);

  await kubectl("-n own delete secret own-registries");
  said += await pulumi("preview --diff --non-interactive");
  expect(said).toContain("Secret own/own-registries");
  said += await pulumi("stack export");
  const auth = btoa(`${login.username}:${login.password}`);
  const file = btoa(JSON.stringify({ auths: { [host]: { auth } } }));
  expect(found(["Se$ame", auth, file], said)).toEqual([]);
});
