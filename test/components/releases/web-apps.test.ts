import { expect, test } from "vitest";
import { askWebApps } from "#components/releases/readiness/web-apps";
import { CannedApi } from "../kubernetes/canned-api";
import { access, FakeSession, type Hosts } from "../kubernetes/fake-session";

const app = { hostname: "wiki.home.internal", path: "/", service: "wiki", port: 80 };
const pods = { wiki: { address: "10.244.0.7", nodes: ["one"] } };
const api = new CannedApi(() => Promise.reject(new Error("the new pod is known")));

const ask = (hosts: Hosts) =>
  askWebApps(new FakeSession(hosts), api, [access("one")], "web", [app], pods);

test.each([
  ["code: 200", 200],
  ["code: 000", 0],
])("a web app for which curl prints %s has the status %d", async (stdout, status) => {
  expect(await ask({ one: { stdout } })).toEqual([{ url: "https://wiki.home.internal", status }]);
});

// Broken by: the status 0. Before a change, that would exempt the web app from its check, and
// afterwards blame the change.
test("a node that cannot be asked is an error, and says nothing about its web apps", async () => {
  await expect(ask({})).rejects.toThrow("one cannot be reached");
});
