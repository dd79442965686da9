/**
 * cephadm deploys the tag that names the locked image on each host. That it obeys is shown in
 * test/lab/setup/first-up.
 */
import { expect, test } from "vitest";
import { kind } from "#components/storage/kinds/ceph-cluster/kind";
import type { CephClusterInputs } from "#components/storage/kinds/ceph-cluster/resource";
import type { CephCommand } from "#components/storage/live/commands";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { settled } from "#components/storage/live/settled";
import { ancestors } from "../../support/graph";
import { recordingOf, stackDocument } from "../../support/stacks";
import { access, FakeSession } from "../kubernetes/fake-session";
import { documents, facts } from "./golden-cluster";

const tag = "quay.io/ceph/ceph:v18.2.7";
/** What cephadm has made of the tag in a real cluster. */
const converted = facts.config["global/container_image"]!;
const useRepoDigest = "mgr/mgr/cephadm/use_repo_digest";

const declared = {
  members: [access("node1")],
  version: "18.2.7",
  image: tag,
  config: { [useRepoDigest]: "false" },
  flags: [],
  sshPrivateKey: "PRIVATE",
  ...settled.cluster,
} as unknown as CephClusterInputs;

const images = (bySection: Readonly<Record<string, string>>) => ({
  config: Object.entries(bySection).map(([section, value]) => ({
    section,
    mask: "",
    name: "container_image",
    value,
  })),
});

/**
 * A cluster with these parts in its documents, and with the others once it has been told to
 * upgrade.
 */
class Cluster extends FakeSession {
  constructor(
    private readonly before: object,
    private readonly upgraded: object = {},
  ) {
    clearClusterCache();
    super({});
  }

  override async probe() {
    const begun = this.commands().some((command) => command.startsWith("orch upgrade start"));
    const stdout = JSON.stringify({ ...documents, ...(begun ? this.upgraded : this.before) });
    return { code: 0, stdout, stderr: "", facts: {} };
  }

  commands(): string[] {
    return this.ran
      .flatMap(({ stdin }) => JSON.parse(stdin) as CephCommand[])
      .map(({ command }) => Object.values(command).join(" "));
  }
}

async function commandsOf(cluster: Cluster, news = declared): Promise<string[]> {
  const live = await kind.read(cluster, news);
  await kind.update(cluster, live!.inputs, news, ["image"]);
  return cluster.commands();
}

test.each([
  [{ global: tag }, tag],
  [{ global: converted }, converted],
  [{}, "(default)"],
  [{ global: tag, "osd.1": "localhost/ceph:test" }, `${tag}, osd.1: localhost/ceph:test`],
])("a read returns the images that cephadm would deploy: %j", async (settings, image) =>
  expect((await kind.read(new Cluster(images(settings)), declared))?.inputs.image).toBe(image),
);

// Broken by: setting the tag first, which cephadm would convert again; or by an upgrade, which
// restarts every daemon.
test("a cluster whose tag was converted stops converting, then gets the tag back, and nothing else", async () =>
  expect(await commandsOf(new Cluster(images({ global: converted, mgr: converted })))).toEqual([
    "config set mgr mgr/cephadm/use_repo_digest false",
    "config rm mgr container_image",
    `config set global container_image ${tag}`,
  ]));

// Broken by: declaring the image as one of the options. A daemon that is deployed meanwhile would
// be upgraded out of order.
test.each([
  ["has not begun", { ...images({ global: converted }) }],
  [
    "has only its last steps left",
    {
      ...images({ global: converted, osd: "quay.io/ceph/ceph:v20.2.4" }),
      versions: { "ceph version 20.2.4": 10 },
      upgrade: { paused: false },
    },
  ],
])("the image is left to an upgrade that %s", async (_, before) => {
  const image = "quay.io/ceph/ceph:v20.2.4";
  const upgraded = { ...images({ global: image }), versions: { "ceph version 20.2.4": 10 } };
  const news = { ...declared, version: "20.2.4", image };
  expect(await commandsOf(new Cluster(before, upgraded), news)).toEqual([
    "config set mgr mgr/cephadm/use_repo_digest false",
    `orch upgrade start ${image}`,
  ]);
});

// cephadm converts the tag as soon as it has a host, and podman pulls a tag that a host lacks. This
// site has a tiebreaker.
test("every host has the tag before the cluster changes, and none joins before the conversion is off", async () => {
  const { resources, lookUp } = await recordingOf(stackDocument("towers"));
  const before = ancestors(resources);
  const { inputs } = lookUp("croft:storage:CephCluster", "storage");
  expect(inputs["config"]).toMatchObject({ [useRepoDigest]: "false" });
  const hosts = resources.filter(({ type }) => type === "croft:storage:CephHost");
  expect(hosts).toHaveLength(3);
  for (const { type, name } of hosts) {
    expect(lookUp("croft:storage:CephImage", name).inputs["reference"]).toBe(inputs["image"]);
    expect(before.get("croft:storage:CephCluster storage")).toContain(
      `croft:storage:CephImage ${name}`,
    );
    expect(before.get(`${type} ${name}`)).toContain("croft:storage:CephCluster storage");
  }
});
