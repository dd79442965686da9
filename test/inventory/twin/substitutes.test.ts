/** A twin on a workstation without the internet. test/lab/setup/pi.test.ts runs one. */
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { layers } from "#components/layers";
import { examine } from "#inventory/read";
import { valueAt } from "#inventory/source";
import type { Unavailable } from "#inventory/twin/substitutes";
import { findUnavailable } from "#lab/mirror/unavailable";
import { sizeWarning } from "#lab/twin/requirements";
import { type Document, stackDocument } from "../../support/stacks";
import { twinOverlay } from "../../support/twin-overlay";

const offline = { answers: () => Promise.resolve(false) };
const online = { answers: () => Promise.resolve(true) };

const grafana = { port: 3000 };
const replaced = (image: string) => ({ [image]: "docker.io/library/busybox:1.37.0" });

function twinOf(document: Document, unavailable: Unavailable) {
  const text = stringify(document);
  const { source, faults, warnings } = examine(layers, {
    inventory: { file: "site.yaml", text },
    overlay: { file: "twin.yaml", text: twinOverlay(text, unavailable) },
  });
  expect(faults).toEqual([]);
  return {
    at: (path: string) => valueAt(source.value, path.split(".")),
    changed: warnings.map(({ path }) => path),
  };
}

/** With an image that no cache has. */
function withUnknownImage(stack: string, release: object): Document {
  return { ...stackDocument(stack), releases: { app: { image: "x.invalid/app:1", ...release } } };
}

test("the twin of pi keeps its database, and lists what it replaces", () => {
  const drupal = "docker.io/library/drupal:11.5-apache";
  const twin = twinOf(stackDocument("pi"), { images: replaced(drupal), grafana, nfsServer: true });
  expect(twin.changed).toEqual([
    "nfs.host",
    "monitoring.grafana",
    "web.pages.grafana",
    "releases.drupal.programs.drupal.image",
  ]);
  expect(twin.at("releases.drupal.programs")).toMatchObject({
    db: { image: "docker.io/library/mariadb:11.8" },
    drupal: {
      image: "docker.io/library/busybox:1.37.0",
      entrypoint: ["sh", "-ec", expect.stringMatching(/^httpd -p 80 /)],
      volumes: { "/opt/drupal/config": "1Gi" },
    },
  });
});

test("a placeholder listens on each TCP port, and has none of the application's commands", () => {
  const document = {
    ...withUnknownImage("optiplex", {
      ports: [8080, "53/udp", "1883/tcp"],
      page: [
        { name: "app", port: 8080 },
        { name: "admin", port: 9000 },
      ],
      healthcheck: { path: "/health", port: 8080 },
      liveness: "1m",
      metrics: { port: 9100 },
      volumes: { "/data": "1Gi" },
    }),
    backups: { to: "m93-watch:/srv/backups", releases: { app: { before: { app: "dump" } } } },
  };
  const twin = twinOf(document, { images: replaced("x.invalid/app:1") });
  expect(String(twin.at("releases.app.entrypoint")).match(/(?<=-p )\d+/g)).toEqual([
    "8080",
    "1883",
    "9000",
  ]);
  expect(
    ["releases.app.healthcheck", "releases.app.metrics", "backups.releases.app.before"].map(
      twin.at,
    ),
  ).toEqual([["true"], undefined, {}]);
});

test("the placeholder of a scheduled job ends", () => {
  const twin = twinOf(withUnknownImage("pi", { schedule: "@daily" }), {
    images: replaced("x.invalid/app:1"),
  });
  expect(twin.at("releases.app.entrypoint")).toEqual(["sh", "-ec", "true"]);
});

test("a chart is left out together with what names it", () => {
  const trio = stackDocument("trio");
  const shop = {
    image: "shop:1",
    after: ["cassandra", "kafka"],
    networkPolicy: { from: ["cassandra"] },
  };
  const document = {
    ...trio,
    releases: { ...(trio["releases"] as object), shop },
    backups: { to: "/srv/home/backups", releases: { cassandra: {} } },
  };
  const twin = twinOf(document, { charts: ["cassandra"] });
  expect(twin.changed).toEqual(["releases.cassandra"]);
  expect(twin.at("releases.shop")).toEqual({
    image: "shop:1",
    after: ["kafka"],
    networkPolicy: {},
  });
});

test("without the internet, the lab lacks Grafana and the images that it cannot build", async () => {
  const document = withUnknownImage("pi", {});
  expect(await findUnavailable(document, ".", offline)).toEqual({
    images: replaced("x.invalid/app:1"),
    grafana,
    nfsServer: true,
  });
  expect(await findUnavailable(stackDocument("optiplex"), ".", offline)).toEqual({ grafana });
});

// Broken by: hiding a mistyped image behind a placeholder.
test("an image whose registry answers is never replaced", async () =>
  expect(await findUnavailable(withUnknownImage("optiplex", {}), ".", online)).toEqual({}));

test("an image with a digest cannot be built", async () => {
  const image = `docker.io/library/mariadb:11.8@sha256:${"0".repeat(64)}`;
  expect(await findUnavailable(withUnknownImage("trio", { image }), ".", offline)).toEqual({
    images: replaced("docker.io/library/mariadb:11.8"),
  });
});

test.each([
  [4, 2, 8, undefined],
  [
    8,
    2,
    24,
    "this twin has 8 hosts, and 2 CPUs with 24 GiB of memory carry about 6. Expect timeouts. Use 3 CPUs and 10 GiB, or a copy of the inventory with fewer hosts.",
  ],
  [4, 8, 4, expect.stringContaining("carry about 3")],
])("%i hosts on %i CPUs with %i GiB", (hosts, cpus, memoryGiB, warning) =>
  expect(sizeWarning(hosts, { cpus, memoryGiB })).toEqual(warning),
);
