/** Against simulated registries. Not proved here: how the public ones count. */
import { expect, test } from "vitest";
import { sha256Of } from "../../artifacts/charts";
import { readCreated, readImage } from "../../artifacts/image-config";
import { isRead, lockImages } from "../../artifacts/images";
import type { LockRow } from "../../artifacts/lock";
import { Registries } from "../../artifacts/registry";
import { workerArchitecturesIn } from "../../artifacts/stated";
import { renderContextOf } from "../../components/releases/artifacts";
import type { Container } from "../../components/releases/containers/containers";
import { runnersAmong } from "../../components/releases/containers/images";
import type { Architecture } from "../../inventory/site";
import { everyArtifact } from "../support/artifacts";
import { smallSite } from "../support/site";
import { serve } from "../support/versions-project";

test("a list of tags survives a passing 429, after the wait that it asks for", async () => {
  const times: number[] = [];
  const host = await serve(({ url }, response) => {
    if (url !== "/more")
      response.writeHead(200, { link: '</more>; rel="next"' }).end('{"tags":["1"]}');
    else if (times.push(performance.now()) > 1) response.end('{"tags":["2"]}');
    else response.writeHead(429, { "retry-after": "1" }).end();
  });
  expect(await new Registries().tags(`${host}/app`)).toEqual(["1", "2"]);
  expect(times[1]! - times[0]!).toBeGreaterThan(950);
});

test.each([
  ["802.5µs", 4],
  ["3600", 1],
  ["Fri, 31 Dec 2100 23:59:59 GMT", 1],
])("a lasting 429 with Retry-After: %s is reported after %i requests", async (wait, expected) => {
  let requests = 0;
  const host = await serve((_request, response) => {
    requests++;
    response.writeHead(429, { "retry-after": wait }).end();
  });
  await expect(new Registries().digest(`${host}/app:1`)).rejects.toThrow(
    `${host} limits the rate of requests; try again later`,
  );
  expect(requests).toBe(expected);
});

test.each([
  [undefined, 'or add `registries: { "docker.io": { username: NAME } }` to the inventory'],
  [{ username: "me", password: "secret" }, "limits the rate of requests; try again later"],
])("Docker Hub's limit suggests a login only if there is none: %j", async (login, advice) => {
  const registries = new Registries(
    async () => login,
    async () => new Response("", { status: 429, headers: { "retry-after": "21600" } }),
  );
  await expect(registries.digest("docker.io/library/app:1")).rejects.toThrow(advice);
});

const image = { repository: "registry.example/app", tag: "1" };

/**
 * Locks an image of both architectures. @param sites the architectures of each site that runs it
 */
async function lock(known: readonly LockRow[], ...sites: Architecture[][]) {
  const stored = new Map<string, object>();
  const store = (value: object) => {
    const digest = `sha256:${sha256Of(Buffer.from(JSON.stringify(value)))}`;
    stored.set(digest, value);
    return { digest };
  };
  const manifests = ["amd64", "arm64"].map((architecture) => ({
    ...store({ config: store({ config: { Healthcheck: { Test: ["CMD", architecture] } } }) }),
    platform: { os: "linux", architecture },
  }));
  store({ manifests });
  // A locked image has to be read by its digest.
  if (known.length === 0) stored.set(image.tag, { manifests });
  const pulls: string[] = [];
  const registries = new Registries(undefined, async (url) => {
    const pulled = manifests.find(({ digest }) => url.endsWith(digest));
    if (pulled) pulls.push(pulled.platform.architecture);
    return Response.json(stored.get(url.split("/").at(-1)!));
  });
  const wanted = sites.map((architectures) => ({ ...image, architectures }));
  const { rows } = await lockImages(known, wanted, (...args) => readImage(registries, ...args));
  // As `update --major` does, which must cost no further pull.
  if (known.length === 0) await readCreated(registries, image.repository, image.tag, sites[0]!);
  return { rows, pulls };
}

test("each architecture is pulled once, when the first site needs it", async () => {
  const first = await lock([], ["arm64"]);
  expect(first.pulls).toEqual(["arm64"]);
  expect(await lock(first.rows, ["arm64"])).toEqual({ rows: first.rows, pulls: [] });
  const second = await lock(first.rows, ["arm64"], ["amd64"]);
  expect(second.pulls).toEqual(["amd64"]);
  expect(second.rows.map(isRead)).toEqual([true, true]);
  expect(await lock(second.rows, ["amd64"])).toEqual({ rows: second.rows, pulls: [] });
});

// Broken by: taking an architecture that was not read for one that the image lacks.
test("a later worker of another architecture can run a locked image", async () => {
  const sources = { ...everyArtifact(), lock: (await lock([], ["arm64"])).rows };
  const site = smallSite();
  const hosts = [{ ...site.hosts[0]!, architecture: "amd64" as const }];
  const container = { image } as Container;
  expect(runnersAmong(hosts, sources, [container])).toEqual(hosts);
  expect(renderContextOf(site, sources).imageHealthcheckOf(container)).toEqual(["arm64"]);
});

test("only the architectures of workers count, also if their class has them", () => {
  const classes = { pi: { architecture: "arm64", roles: ["worker"] } };
  const hosts = { pi1: { class: "pi" }, gateway: { architecture: "amd64" }, unfinished: null };
  expect(workerArchitecturesIn({ classes, hosts })).toEqual(["arm64"]);
  expect(workerArchitecturesIn(null)).toEqual([]);
});
