import { expect, test, vi } from "vitest";
import { ManagedHost } from "#components/host/managed-host";
import { planHost } from "#components/host/plan";
import type * as Layers from "#components/layers";
import { layers } from "#components/layers";
import { statusTopics } from "#components/site/health/check";
import { stackSecrets } from "#components/site/prerequisites";
import { inventoryJsonSchema } from "#inventory/json-schema";
import { readSite } from "#inventory/read";
import { renderReference } from "#inventory/reference";
import { isNode } from "#inventory/site";
import { base, edited, faultsOf } from "../../inventory/support/base";
import { record } from "../../support/record";
import { stackDocument } from "../../support/stacks";
import { Banner } from "./banner/banner";

// What docs/developers/architecture.md says under "Adding a layer": a folder, and a line in each of
// two files.
vi.mock("#components/layers", async (original) => {
  const { layers } = await original<typeof Layers>();
  const { bannerLayer } = await import("./banner/layer.js");
  return { layers: [...layers, bannerLayer] };
});

const siteOf = (text: string) => readSite(layers, { inventory: { file: "site.yaml", text } });

const withBanner = (text: string) => `${base}\nbanner:\n  text: ${text}\n`;

test("the reader knows a new layer's fields", () => {
  expect(siteOf(withBanner("Welcome home."))).toMatchObject({ banner: { text: "Welcome home." } });
  expect(siteOf(base)).not.toHaveProperty("banner");
});

test("its faults are reported with their place", () => {
  expect(faultsOf(withBanner("home"))).toEqual([
    expect.stringMatching(/^\S+:\d+:3 banner\.text: is only the site's name; write a sentence$/),
  ]);
  expect(faultsOf(withBanner('"one\\ntwo"'))).toEqual([
    expect.stringMatching(/banner\.text: has several lines; write one$/),
  ]);
  expect(faultsOf(`${base}\nbaner:\n  text: x\n`)).toEqual([
    expect.stringMatching(/baner: is unknown; did you mean "?banner/),
  ]);
});

test("its secret is known, and `status` has its line", () => {
  expect(stackSecrets["bannerToken"]).toBe("Lets the banner be edited.");
  expect(Object.keys(statusTopics).at(-1)).toBe("banner");
});

test("its ports are taken", () => {
  expect(
    faultsOf(edited([["address: 192.168.1.11\n", "address: 192.168.1.11\n    port: 4242\n"]])),
  ).toContainEqual(expect.stringMatching(/hosts\.nas\.port: 4242 is taken by the banner on nas/));
});

test("hosts are prepared for it, and the docs get its fields", () => {
  const site = siteOf(withBanner("Welcome home."));
  expect(planHost(layers, site, site.hosts[0]!).files).toMatchObject({
    "/etc/issue.net": "Welcome home.\n",
  });
  expect(renderReference(inventoryJsonSchema(layers))).toContain(
    "What everyone reads before a login.",
  );
});

test.each([
  ["Ceph", "lab"],
  ["NFS", "pi"],
])(
  "it creates its resource on prepared hosts, and finds the files that %s shares",
  async (_, stack) => {
    const site = siteOf(JSON.stringify({ ...stackDocument(stack), banner: { text: "Welcome." } }));
    const made = await record(() => {
      const hosts = Object.fromEntries(
        site.hosts.map((host) => [host.name, new ManagedHost(host.name, { site, host })]),
      );
      // Its line in stages.ts.
      new Banner("banner", { site, hosts });
    });
    const { name } = site.hosts.find(isNode)!;
    expect(made.lookUp("croft:host:File", `banner-${name}`)).toMatchObject({
      parent: "croft:banner:Banner banner",
      dependsOn: expect.arrayContaining([`croft:host:Packages ${name}`]),
      inputs: { path: "/etc/motd", content: "Welcome.\nSee /srv/home.\n" },
    });
    expect(made.lookUp("croft:host:Files", name).inputs).toMatchObject({
      files: { "/etc/issue.net": { content: "Welcome.\n" } },
    });
  },
);
