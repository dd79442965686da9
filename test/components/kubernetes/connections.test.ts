/** Many clients of one API server. It speaks plain HTTP here; test/plugins has the real one. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { HttpsApi } from "#components/kubernetes/live/api/https";

/** Each client requests its path twice, and closes. The server never answers /silent. */
async function ask(paths: readonly string[], milliseconds: number) {
  const seen = { connections: 0, requests: 0 };
  const server = createServer(({ url }, response) => {
    seen.requests += 1;
    if (url !== "/silent") response.end('"answered"');
  }).on("connection", () => (seen.connections += 1));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const results = await Promise.all(
    paths.map(async (path) => {
      const api = new HttpsApi({ server: url, tls: {} }, url, undefined, milliseconds);
      const get = () => api.request<string>({ method: "GET", path });
      return get()
        .then(get)
        .catch((error: Error) => error.name)
        .finally(() => api.close());
    }),
  );
  return { ...seen, results };
}

const many = (text: string) => Array<string>(30).fill(text);

test("thirty clients share eight connections, which outlast those that close", async () =>
  expect(await ask(many("/"), 10_000)).toEqual({
    connections: 8,
    requests: 60,
    results: many("answered"),
  }));

// Broken by: one client for all releases. A webhook that hangs would leave all of them unread.
test("a request without an answer fails no other client", async () =>
  expect((await ask(["/silent", ...many("/")], 2000)).results).toEqual([
    "SilentApiError",
    ...many("answered"),
  ]));

test("a server that answers nothing costs one timeout, however many clients wait", async () =>
  expect(await ask(many("/silent"), 2000)).toMatchObject({
    requests: 8,
    results: many("SilentApiError"),
  }));
