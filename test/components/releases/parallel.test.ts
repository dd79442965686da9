/**
 * The graph of parallel releases. What the engine makes of it is shown in test/plugins and on the
 * lab.
 */
import { expect, test } from "vitest";
import { ancestors, difference } from "../../support/graph";
import { recordingOf, stackDocument } from "../../support/stacks";

const helm = "kubernetes:helm.sh/v3:Release";

/** A site with ports, web apps, monitoring and backups. */
function siteWith(parallelReleases: number | undefined, web: object = {}) {
  const document = stackDocument("optiplex");
  const app = (name: string, port: number, more: object = {}) => ({
    image: "mariadb:11.8",
    ports: [80],
    volumes: { "/data": "1Gi" },
    page: { name, port: 80 },
    expose: { port, servicePort: 80 },
    ...more,
  });
  return recordingOf({
    ...document,
    kubernetes: { ...(document["kubernetes"] as object), parallelReleases },
    web: { ...(document["web"] as object), ...web },
    backups: { to: `${Object.keys(document.hosts)[0]}:/srv/backups`, folders: ["/etc"] },
    releases: {
      first: app("first", 8001),
      other: app("other", 8002),
      needy: app("needy", 8003, { after: ["first"] }),
    },
  });
}

// Broken by: a limit made of dependencies, or a shared resource that waits for all releases.
test.each([
  ["the site's own CA", {}],
  ["ACME", { domain: "example.org", certificates: "letsencrypt" }],
])("with %s, only its own resources and those `after` it wait for a release", async (_, web) => {
  const { resources } = await siteWith(1, web);
  const waiting = [...ancestors(resources)]
    .filter(([, before]) => before.has(`${helm} releases-first`))
    .map(([label]) => label.split(" ")[1]);
  expect([...new Set(waiting)].sort()).toEqual([
    "ports-first",
    "ports-needy",
    "releases-first",
    "releases-needy",
    "web-first",
    "web-needy",
  ]);
});

test("the setting changes no resource and no input", async () => {
  const [usual, wide] = [await siteWith(undefined), await siteWith(4)];
  expect(difference(usual.resources, wide.resources)).toEqual({
    added: [],
    removed: [],
    changed: {},
    edges: {},
  });
});
