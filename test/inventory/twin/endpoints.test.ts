/**
 * What a twin keeps of an inventory. test/lab/twin/isolation.test.ts has real servers and the
 * firewall.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { layers } from "#components/layers";
import { inventoryJsonSchema, type JsonSchema } from "#inventory/json-schema";
import { examine, readSite } from "#inventory/read";
import { TwinEditor } from "#inventory/twin/editor";
import { planFirewall, renderFirewall } from "#lab/twin/firewall-plan";
import { twinNetwork } from "#lab/twin/plan";
import {
  type Document,
  documentOf,
  hostKey,
  inventories,
  siteOf,
  stackDocument,
} from "../../support/stacks";
import { twinOverlay } from "../../support/twin-overlay";

const read = (name: string) => readFileSync(join(__dirname, name), "utf8");
const decided = parse(read("fields.yaml")) as Record<string, string[]>;
const real = documentOf(read("real-site.yaml"));
const repository = (name: string) => ({
  url: `ssh://u@real.example.org/./${name}`,
  hostKey: hostKey("box"),
});
/** With the fields that exclude each other. */
const variants: Document[] = [
  real,
  {
    ...real,
    backups: { to: "ssh://u@real.example.org/./home", hostKey: hostKey("box") },
    ups: { host: "one", driver: "snmp-ups", port: "192.168.1.7", options: { community: "real" } },
  },
  {
    ...real,
    backups: {
      repositories: Object.fromEntries(
        Object.keys(real.hosts).map((host) => [host, repository(host)]),
      ),
    },
    // Only its challenges show that the internet has a way in.
    web: { domain: "example.org", certificates: "letsencrypt" },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
  },
];

/** @param known the inventory as it was when the lab wrote its overlay */
const textsOf = (document: Document, known = document) => ({
  inventory: { file: "site.yaml", text: stringify(document) },
  overlay: { file: "twin.yaml", text: twinOverlay(stringify(known)) },
});

/** All fields but those for numbers, like "hosts.*.address". */
function fieldsOf(schema: JsonSchema, path: readonly string[] = []): string[] {
  const { properties = {}, additionalProperties, items, anyOf = [] } = schema;
  const inner = [
    ...[...anyOf, ...(items ? [items] : [])].map((schema) => fieldsOf(schema, path)),
    ...Object.entries(properties).map(([key, schema]) => fieldsOf(schema, [...path, key])),
    ...(additionalProperties ? [fieldsOf(additionalProperties, [...path, "*"])] : []),
  ];
  if (inner.length > 0) return inner.flat();
  return schema.type === "integer" ? [] : [path.join(".").replace(".programs.*", "")];
}

test("every field of the inventory has a decision in fields.yaml", () =>
  expect(Object.values(decided).flat().sort()).toEqual(
    [...new Set(fieldsOf(inventoryJsonSchema(layers)))].sort(),
  ));

test("every field that is listed as replaced or dropped is so in a twin", () => {
  const pairs = variants.map((document) =>
    [document, examine(layers, textsOf(document)).source.value].map(
      (value) => new TwinEditor(value, ""),
    ),
  );
  const differs = (field: string) =>
    pairs.some(([before, after]) =>
      before!
        .find(field)
        .some((path) => stringify(before!.get(...path)) !== stringify(after!.get(...path))),
    );
  expect(decided["replacedOrDropped"]!.filter((field) => !differs(field))).toEqual([]);
});

// Broken by: removing any decision.
test.each(variants)("a twin is valid, and has no real endpoint (%#)", (document) => {
  const outside = /[^"]*(192\.168\.|real|letsencrypt|cloudflare)[^"]*/g;
  expect(JSON.stringify(siteOf(document))).toMatch(outside);
  expect(JSON.stringify(readSite(layers, textsOf(document))).match(outside)).toBeNull();
});

test.each(inventories)("the twin of %s is valid, also with any one host offline", (stack) => {
  expect(examine(layers, textsOf(stackDocument(stack))).faults).toEqual([]);
  for (const name of Object.keys(stackDocument(stack).hosts)) {
    const document = stackDocument(stack);
    document.hosts[name]!["state"] = "offline";
    const texts = textsOf(document);
    expect(examine(layers, texts).faults).toEqual(
      examine(layers, { inventory: texts.inventory }).faults,
    );
  }
});

test("an endpoint that is added after the lab has started is replaced too, with a warning", () => {
  const lab = stackDocument("lab");
  const edited = { ...lab, backups: variants[1]!["backups"] };
  const warnings: string[] = [];
  const { backups } = readSite(layers, textsOf(edited, lab), (line) => warnings.push(line));
  expect(backups?.to).toEqual({ host: "gate", folder: "/croft-twin/backups" });
  expect(warnings).toEqual([
    expect.stringMatching(
      /^site.yaml:\d+:3 backups.to: is replaced in the twin by gate:\/croft-twin\/backups$/,
    ),
  ]);
});

// Broken by: logging in to the real machine from the lab's shell.
test("a host that is added after the lab has started is refused", () => {
  const edited = structuredClone(real);
  delete edited.hosts["two"]!["state"];
  expect(() => readSite(layers, textsOf(edited, real))).toThrow(
    "hosts.two: is not in the twin yet",
  );
});

test("servers in the twin's own network, mesh or cluster stay", () => {
  const web = {
    domain: "example.org",
    certificates: "letsencrypt",
    acme: { server: "https://10.77.0.1:14000/dir" },
    pages: { files: "http://10.66.0.11:5000" },
    forwardAuth: { url: "http://sso.sso.svc/auth" },
  };
  expect(readSite(layers, textsOf({ ...real, web })).web).toEqual(siteOf({ ...real, web }).web);
});

test("an overlay of the owner's keeps the real endpoints", () => {
  const overlay = { file: "away.yaml", text: "hosts: { one: { address: 192.168.1.21 } }" };
  expect(readSite(layers, { ...textsOf(real), overlay }).nfs).toEqual(real["nfs"]);
});

test("the firewall opens only the ports of resolvers, package mirrors and registries", () => {
  const inventory = {
    ...variants[1],
    dns: { upstream: ["192.168.1.3"] },
    registries: { "nas:5000": {} },
  };
  const sources =
    "URIs: http://192.168.1.5:3142/debian\n\nURIs: http://mirror.example.org/debian\n";
  const plan = planFirewall(inventory, twinNetwork("lab"), "nameserver 192.168.1.1\n", sources, {});
  expect(plan.allowed.map(({ host, port }) => `${host}:${port}`)).toEqual([
    "192.168.1.1:53",
    "192.168.1.3:53",
    "192.168.1.5:3142",
    "mirror.example.org:80",
    "nas:5000",
    "docker.io:443",
  ]);
  expect(plan.blocked.filter((host) => !host.startsWith("192.168."))).toEqual([
    "one.real.example.org",
    "home.example.org",
    "real.example.org",
  ]);
});

test.each([
  [{}, true],
  [{ CROFT_LAB_PODS_ONLINE: "true" }, false],
])("with %j, the twin's firewall rejects what pods send to the internet: %s", (env, isRejected) => {
  const network = twinNetwork("lab");
  const rules = renderFirewall(network, planFirewall({}, network, "", "", env));
  expect(rules.includes("ip ttl != { 63, 64 } reject")).toBe(isRejected);
});
