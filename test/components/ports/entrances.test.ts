/** What the kind makes of a namespace's Services. Its scripts run in test/lab/5-ports.test.ts. */
import { expect, test } from "vitest";
import { kind } from "../../../components/ports/kinds/entrances/kind";
import { renderServices } from "../../../components/ports/kinds/entrances/services";
import { SilentError } from "../../../provider/silence";
import { access, FakeSession } from "../kubernetes/fake-session";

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
const cluster = (items: readonly unknown[], others = "") =>
  new FakeSession({
    one: { member: "yes", ready: "yes", services: JSON.stringify({ items }), others },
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
    "ports differs in selector; own differs in selector",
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
    cluster([source()], "other/web 192.168.1.241\n"),
  ],
])("nothing is changed if: %s", async (reason, session) => {
  await expect(kind.create(session, declared)).rejects.toThrow(reason);
  expect(session.ran).toEqual([]);
});
