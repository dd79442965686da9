import { expect, test } from "vitest";
import { layers } from "../../components/layers";
import { readHosts, readSite } from "../../inventory/read";
import { base, edited, faultsOf } from "./support/base";

const textsOf = (text: string) => ({ inventory: { file: "site.yaml", text } });
const withoutFormat = edited([["defaults: 2027\n", ""]]);

test("the defaults are the safe values", () =>
  expect(readSite(layers, textsOf(base))).toMatchObject({
    firewall: true,
    kubernetes: {
      hardened: true,
      networkPolicies: true,
      chartPolicies: true,
      kubeletConfig: { seccompDefault: true },
    },
    releases: [{ namespace: "visits" }, { namespace: "wiki" }],
  }));

test("an inventory without `defaults` is refused with the upgrade step", () =>
  expect(faultsOf(withoutFormat)).toEqual([
    expect.stringMatching(/defaults: is missing; .*`defaults: 2027`.*CHANGELOG.md/),
  ]));

test.each(["containerd: 2.2.0", "parallelReleases: 2"])("a site with charts needs `%s`", (line) =>
  expect(faultsOf(edited([[`  ${line}\n`, ""]]))).toEqual([
    expect.stringContaining(`kubernetes.${line.split(":")[0]}: is missing; write a line like`),
  ]),
);

test("`recover` can read the hosts of an inventory in a former format", () => {
  const former = `${withoutFormat}backups: { to: "nas:/srv/backups", allReleases: true }\n`;
  expect(readHosts(layers, textsOf(former))).toEqual(readSite(layers, textsOf(base)).hosts);
});
