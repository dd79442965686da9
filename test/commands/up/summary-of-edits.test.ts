/**
 * What the summary says about edits of an inventory, from the resources that the program declares
 * before and after.
 */
import { expect, test } from "vitest";
import { documentOf, recordingOf } from "../../support/stacks";
import { eventsBetween, summary } from "./events";

const wiki = { image: "wiki:1", ports: [80], page: { name: "wiki", port: 80, login: {} } };
const git = { image: "git:1", ports: [22], volumes: { "/data": "1Gi" } };
const printer = "http://192.168.1.50";

interface Edit {
  readonly releases?: object;
  readonly web?: object;
  readonly kubernetes?: object;
}

function recorded({ releases, web, kubernetes }: Edit) {
  const roles = ["control-plane", "worker"];
  const inventory = {
    site: "home",
    defaults: 2027,
    classes: { pc: { architecture: "amd64" } },
    hosts: { nuc: { class: "pc", address: "192.168.1.11", mesh: "10.66.0.1", roles } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24", endpoint: "home.example.org" },
    kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2, ...kubernetes },
    web: {
      domain: "home.internal",
      certificates: "own",
      users: ["me"],
      logins: { printer: {} },
      startPage: false,
      pages: { printer },
      ...web,
    },
    releases: { wiki, git, ...releases },
  };
  return recordingOf(documentOf(JSON.stringify(inventory)));
}

async function summaryOf(edit: Edit, before: Edit = {}): Promise<string[]> {
  return summary(...eventsBetween(await recorded(before), await recorded(edit)));
}

const exposuresOf = async (edit: Edit, before?: Edit) =>
  (await summaryOf(edit, before)).flatMap((line) => line.split("EXPOSES: ").slice(1));

const withPage = (page: object): Edit => ({
  releases: { wiki: { ...wiki, page: { name: "wiki", port: 80, ...page } } },
});

test("a web app that loses its login says so under its release", async () =>
  expect(await summaryOf(withPage({}))).toEqual([
    "~ release wiki: update the route https://wiki.home.internal/",
    "    EXPOSES: remove the login of https://wiki.home.internal/",
  ]));

test.each<[string, Edit, string[]]>([
  [
    "a path that is exempt from the login",
    withPage({ login: { except: ["/api/v1.0"] } }),
    ["exempt /api/v1.0 from the login of https://wiki.home.internal/"],
  ],
  [
    "a web app outside the cluster that loses its login",
    { web: { logins: undefined } },
    ["remove the login of https://printer.home.internal/"],
  ],
  [
    "a port",
    { releases: { git: { ...git, expose: { port: 2222, servicePort: 22 } } } },
    ["admit everybody at port 22/TCP", "open port 2222"],
  ],
  [
    "another client",
    { releases: { git: { ...git, networkPolicy: { from: ["wiki"] } } } },
    ["admit the release wiki"],
  ],
  [
    "turning the policies off",
    { kubernetes: { networkPolicies: false } },
    ["remove network policies", "remove network policies"],
  ],
])("%s is an exposure, and undoing it is none", async (_, edit, exposures) => {
  expect((await exposuresOf(edit)).sort()).toEqual(exposures.sort());
  expect(await exposuresOf({}, edit)).toEqual([]);
});

test("a web app that becomes public says so once, and one that becomes private loses its egress rules", async () => {
  const edit = withPage({ login: {}, from: "internet" });
  expect(await exposuresOf(edit)).toEqual([
    "publish https://wiki.home.internal/ to the internet",
    "open home.example.org:80/tcp to the internet, for web apps",
    "open home.example.org:443/tcp to the internet, for web apps",
  ]);
  expect(await exposuresOf({}, edit)).toEqual(["let it connect to any address"]);
});

test("a removed release says where its data stay, and exposes nothing", async () => {
  const lines = await summaryOf({ releases: { git: undefined } });
  expect(lines[0]).toBe(
    "- release git: uninstall git; remove network policies; keep the data of /data in /srv/croft/volumes/git/git-data/data",
  );
  expect(lines.join("\n")).not.toContain("EXPOSES");
});
