/**
 * Paging as the OCI distribution specification describes it in "Listing Tags".
 * test/commands/outdated has a real registry.
 */
import { expect, test } from "vitest";
import { Registries } from "../../artifacts/registry";
import { serve } from "../support/versions-project";

const page = (tags: readonly string[] | null) => JSON.stringify({ name: "app", tags });

test("without a Link header, a full page is followed by the tags after its last", async () => {
  const all = Array.from({ length: 2000 }, (_, index) => `1.${index}`).sort();
  const host = await serve(({ url }, response) => {
    const query = new URLSearchParams(url!.split("?")[1]);
    const rest = all.filter((tag) => tag > (query.get("last") ?? ""));
    response.end(page(rest.slice(0, Number(query.get("n")))));
  });
  expect(await new Registries().tags(`${host}/app`)).toEqual(all);
});

test("a registry that ignores paging and has exactly one full page is not asked forever", async () => {
  const all = Array.from({ length: 1000 }, (_, index) => `1.${index}`);
  const host = await serve((_request, response) => response.end(page(all)));
  expect(await new Registries().tags(`${host}/app`)).toEqual(all);
});

test("a page on another server does not get the registry's login", async () => {
  const seen: unknown[] = [];
  const other = await serve(({ headers }, response) => {
    seen.push(headers.authorization);
    response.end(page(["2"]));
  });
  const host = await serve(({ headers }, response) => {
    if (headers.authorization === undefined) return void response.writeHead(401).end();
    response.writeHead(200, { link: `<http://${other}/more>; rel="next"` }).end(page(["1"]));
  });
  const registries = new Registries(async (asked) =>
    asked === host ? { username: "me", password: "secret" } : undefined,
  );
  expect(await registries.tags(`${host}/app`)).toEqual(["1", "2"]);
  expect(seen).toEqual([undefined]);
});

test("after a redirect, the next page is on the server that answered", async () => {
  const backend = await serve(({ url }, response) =>
    url === "/first"
      ? response.writeHead(200, { link: '</second>; rel="next"' }).end(page(["1"]))
      : response.end(page(["2"])),
  );
  const host = await serve((_request, response) =>
    response.writeHead(307, { location: `http://${backend}/first` }).end(),
  );
  expect(await new Registries().tags(`${host}/app`)).toEqual(["1", "2"]);
});

test.each([
  [{ link: '</again>; rel="next"' }, page(["1"]), "repeats a page of the tags of"],
  [{}, "<html>Please log in to this network</html>", "sends no list of tags for"],
])("an answer that is no complete list is an error: %j", async (headers, body, message) => {
  const host = await serve((_request, response) => response.writeHead(200, headers).end(body));
  await expect(new Registries().tags(`${host}/app`)).rejects.toThrow(
    `${host} ${message} ${host}/app`,
  );
});

test("a repository whose tags were all deleted has none", async () => {
  const host = await serve((_request, response) => response.end(page(null)));
  expect(await new Registries().tags(`${host}/app`)).toEqual([]);
});
