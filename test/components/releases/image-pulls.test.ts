/**
 * Which nodes pull which image before a release stops. test/lab/backups/operation-pairs.test.ts has
 * a real containerd.
 */
import { expect, test } from "vitest";
import { planPulls, pullImages } from "#components/releases/upgrade/images";
import { access } from "../../provider/support/world";
import { StandInHost } from "../kubernetes/stand-in-host";

const node = (host: string, architecture: string, isTainted = false, more = {}) => ({
  access: { ...access, host, ...more },
  architecture,
  isTainted,
});
const nodes = [
  node("pi", "arm64"),
  node("tower", "amd64"),
  node("rented", "amd64", true),
  node("off", "amd64", false, { offline: true }),
];
const versions = { db: "nas:5000/db:2" };
const logins = { "nas:5000": { username: "me", password: "a word" } };
const upcoming = (pod: object) => ({
  values: { logins, pods: { db: { ...pod, programs: { db: {} } } } },
  versions,
  known: {},
});

test.each([
  [{}, ["pi", "tower"]],
  [{ architecture: "amd64" }, ["tower"]],
  [{ host: "rented" }, ["rented"]],
  [{ replicas: 0 }, []],
])("a pod with %j needs its image on %j", (pod, expected) =>
  expect(
    planPulls(upcoming(pod), nodes).flatMap(({ hosts }) => hosts.map(({ host }) => host)),
  ).toEqual(expected),
);

test("the login is in crictl's environment, and a new image is needed on every node, but a known one only on one", async () => {
  // Every second pull fails.
  const crictl = `case $* in *inspecti*) exit 1 ;; esac
    echo "$CRICTL_AUTH" | base64 -d >"$host/login"; ! rmdir "$host/odd" && mkdir "$host/odd"`;
  const host = new StandInHost({ crictl });
  await expect(pullImages(host, upcoming({}), nodes)).rejects.toThrow(
    "nas:5000/db:2 cannot be pulled",
  );
  await pullImages(host, { ...upcoming({}), known: versions }, nodes);
  expect(host.text("login")).toBe("me:a word");
});
