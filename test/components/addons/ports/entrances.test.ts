/**
 * What the kind makes of a namespace's Services. A real API answers in
 * test/lab/network/ports.test.ts.
 */
import { expect, test } from "vitest";
import { kind } from "#components/addons/ports/kinds/entrances/kind";
import { obstacles, renderServices } from "#components/addons/ports/kinds/entrances/services";
import { SilentError } from "#provider/silence";
import { access, FakeSession } from "../../kubernetes/fake-session";

const declared = {
  members: [access("one")],
  release: "app",
  namespace: "home",
  entrances: {
    ports: { service: "dns", ports: { 5300: 53 }, nodes: ["10.66.0.11"] },
    own: { service: "dns", address: "192.168.1.241" },
  },
  follows: "",
  state: "open",
};
const udp = { protocol: "UDP", port: 53, targetPort: 1053 };
const tcp = { protocol: "TCP", port: 53, targetPort: "dns" };
const source = (spec = {}) => ({
  metadata: { name: "dns" },
  spec: { selector: { app: "dns" }, ports: [udp, tcp], ...spec },
});
const [ports, own] = renderServices(declared, [source()]);
/** @param placed the nodes of each Service's pods */
const cluster = (
  items: readonly unknown[],
  others: readonly object[] = [],
  placed: Record<string, string[]> = {},
) =>
  new FakeSession({ one: { member: "yes", ready: "yes" } }, ({ path }) => {
    if (path.startsWith("/api/v1/services?")) return { items: others };
    if (!path.endsWith("/endpointslices")) return { items };
    return {
      items: Object.entries(placed).map(([service, nodes]) => ({
        metadata: { labels: { "kubernetes.io/service-name": service } },
        endpoints: nodes.map((nodeName) => ({ nodeName })),
      })),
    };
  });

test("a port leads to the target of the Service's TCP port, and an address to all", () => {
  expect(ports?.spec.ports).toEqual([{ ...tcp, name: "tcp-5300", port: 5300 }]);
  expect(own?.spec.ports).toEqual([
    { ...udp, name: "udp-53" },
    { ...tcp, name: "tcp-53" },
  ]);
});

test.each([
  ["open", [source(), ports, own]],
  [undefined, [source()]],
  ["ports is missing", [source(), own]],
  ["own is not at 192.168.1.241", [source(), ports, { ...own, status: {} }]],
  [
    'ports spec.selector.app: "dns", declared as "new"; own spec.selector.app: "dns", declared as "new"',
    [source({ selector: { app: "new" } }), ports, own],
  ],
])("a read reports: %s", async (state, items) =>
  expect((await kind.read(cluster(items), declared))?.inputs.state).toBe(state),
);

test("an unreachable cluster is not an empty one", () =>
  expect(kind.read(new FakeSession({ one: {} }), declared)).rejects.toThrow(SilentError));

test.each([
  [
    "has no TCP port 53; write 54 as `servicePort`",
    cluster([source({ ports: [{ ...tcp, port: 54 }] })]),
  ],
  [
    "192.168.1.241 is still held by the Service other/web",
    cluster([source()], [{ ...own, metadata: { namespace: "other", name: "web" } }]),
  ],
])("nothing is changed if: %s", async (reason, session) => {
  await expect(kind.create(session, declared)).rejects.toThrow(reason);
  expect(session.ran).toEqual([]);
});

const keeping = (service: string) =>
  ({ service, address: "192.168.1.241", externalTrafficPolicy: "Local", away: ["far"] }) as const;
const local = { ...declared, entrances: { own: keeping("dns") } };
const [kept] = renderServices(local, [source()]);
const stranded =
  "releases.app.externalTrafficPolicy: the pods of dns run only on far, outside the network of the address, so no node " +
  "announces it with Local; keep them on a worker at home, with `host` or the chart's node selector, or remove this";

test("Local is the only difference of a Service that keeps the client's address", () =>
  expect(kept).toEqual({ ...own, spec: { ...own!.spec, externalTrafficPolicy: "Local" } }));

test.each([
  ["open", kept, { dns: ["far", "near"], other: ["far"] }],
  ["open", kept, { dns: [] }],
  ['own spec.externalTrafficPolicy: "Cluster", declared as "Local"', own, { dns: ["near"] }],
  [stranded, kept, { dns: ["far", "far"], other: ["near"] }],
])("a read of an address with Local (%#)", async (state, service, placed) =>
  expect((await kind.read(cluster([source(), service], [], placed), local))?.inputs.state).toBe(
    state,
  ),
);

test("Local is not set while no pod is on a node that announces", async () => {
  const session = cluster([source(), own], [], { dns: ["far"] });
  await expect(kind.create(session, local)).rejects.toThrow(stranded);
  expect(session.ran).toEqual([]);
});

test("Services share an address with Local only if their selectors are identical", () => {
  const web = (selector: object) => ({
    ...source({ selector, ports: [{ ...tcp, port: 80 }] }),
    metadata: { name: "web" },
  });
  const both = { ...declared, entrances: { a: keeping("dns"), b: keeping("web") } };
  expect(obstacles(both, [source(), web({ app: "dns" })])).toEqual([]);
  const live = [source(), web({ app: "dns", part: "web" })];
  expect(obstacles(both, live)).toEqual([
    "releases.app.externalTrafficPolicy: the Services dns and web have different selectors, so they cannot share an " +
      "address with Local; write one of them in `atAddress`, or remove this",
  ]);
  const { own: a } = declared.entrances;
  expect(obstacles({ ...declared, entrances: { a, b: { ...a, service: "web" } } }, live)).toEqual(
    [],
  );
});
