import { afterAll, beforeAll, expect, test } from "vitest";
import { kubernetesStandIn } from "../../lab/plugins/kubernetes/provider";
import { UNKNOWN } from "../../provider/grpc/sentinels";
import type { Properties } from "../../provider/grpc/wire";
import { StandInClient } from "./support/client";

// Which changes of the provider's configuration replace it, and with it every object it has
// created.

let client: StandInClient;

beforeAll(async () => {
  client = await StandInClient.start(kubernetesStandIn());
});

afterAll(() => client.stop());

const config = (server: string, token: string): string =>
  JSON.stringify({
    "current-context": "c",
    contexts: [{ name: "c", context: { cluster: "c", user: "u" } }],
    clusters: [{ name: "c", cluster: { server } }],
    users: [{ name: "u", user: { token } }],
  });
const [first, two] = ["https://one:6443", "https://two:6443"];

test.each<[string, Properties, Properties, string[]]>([
  ["other credentials", { kubeconfig: config(first, "a") }, { kubeconfig: config(first, "b") }, []],
  [
    "another address",
    { kubeconfig: config(first, "a") },
    { kubeconfig: config(two, "a") },
    ["kubeconfig"],
  ],
  ["not known yet", { kubeconfig: config(first, "a") }, { kubeconfig: UNKNOWN }, ["kubeconfig"]],
  [
    "another address of the same cluster",
    { kubeconfig: config(first, "a"), clusterIdentifier: "lab" },
    { kubeconfig: config(two, "a"), clusterIdentifier: "lab" },
    [],
  ],
  [
    "not known yet, the same cluster",
    { kubeconfig: config(first, "a"), clusterIdentifier: "lab" },
    { kubeconfig: UNKNOWN, clusterIdentifier: "lab" },
    [],
  ],
  [
    "another identifier",
    { kubeconfig: config(first, "a"), clusterIdentifier: "lab" },
    { kubeconfig: config(first, "a"), clusterIdentifier: "pi" },
    ["clusterIdentifier"],
  ],
  [
    "upserts and forced patches are switched on",
    { kubeconfig: config(first, "a"), clusterIdentifier: "lab" },
    {
      kubeconfig: config(first, "a"),
      clusterIdentifier: "lab",
      upsertExistingObjects: "true",
      enablePatchForce: "true",
    },
    [],
  ],
  [
    "an identifier is added",
    { kubeconfig: config(first, "a") },
    { kubeconfig: config(first, "a"), clusterIdentifier: "lab" },
    [],
  ],
])("whether the provider is replaced: %s", async (_, olds, news, replaces) => {
  const diff = await client.diffConfig(olds, news);
  expect([diff.changes, diff.replaces]).toEqual([true, replaces]);
});
