/**
 * What counts as data outside volumes. The real script reads a bundle as containerd writes it;
 * test/lab/storage/data-rules has real ones.
 */
import { describe, expect, test } from "vitest";
import { findUnkept, isPodOf, type UnkeptSearch } from "#components/kubernetes/live/pods/unkept";
import { has } from "../../support/prerequisites";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const emptyDir = "kubelet/pods/uid/volumes/kubernetes.io~empty-dir/data";
const imageVolume = "io.containerd.grpc.v1.cri/containers/1/volumes/2";
const large = "x".repeat(21 * 2 ** 20);
const sqlite = "SQLite format 3\0".padEnd(512, "\0");

/**
 * @param files of the container, which has an emptyDir at /data, a VOLUME at /config, and a real
 * volume at /kept
 */
async function problemsWith(
  files: Readonly<Record<string, string>>,
  search: UnkeptSearch = {},
  labels: object = {},
) {
  const pods = JSON.stringify({ items: [{ metadata: { uid: "uid" }, labels }] });
  const host = new StandInHost({ crictl: `echo '${pods}'` }, { "volume/file": "kept" });
  const sources = { "/data": emptyDir, "/config": imageVolume, "/kept": "volume" };
  const notes = { "sandbox-namespace": "wiki", "sandbox-name": "wiki-0", "sandbox-uid": "uid" };
  const configuration = {
    annotations: Object.fromEntries(
      Object.entries({ ...notes, "container-name": "app" }).map(([key, value]) => [
        `io.kubernetes.cri.${key}`,
        value,
      ]),
    ),
    mounts: Object.entries(sources).map(([destination, source]) => ({
      ...{ destination, type: "bind", source: `${host.folder}/${source}` },
      options: ["rbind", "rw"],
    })),
  };
  host.write(`${emptyDir}/.empty`, "");
  host.write(`${imageVolume}/from-the-image`, "default settings");
  await new Promise((resolve) => setTimeout(resolve, 20));
  host.write("bundles/1/config.json", JSON.stringify(configuration));
  await new Promise((resolve) => setTimeout(resolve, 20));
  for (const [path, text] of Object.entries(files)) {
    const [, top, rest] = /^(\/[^/]+)(.*)$/s.exec(path)!;
    host.write(sources[top as keyof typeof sources] + rest!, text);
  }
  return (await findUnkept(host, [access("one")], [], search)).map(({ problem }) => problem);
}

describe.runIf(has("python"))("data outside volumes", () => {
  test.each<[string, Record<string, string>, string]>([
    ["21 MiB", { "/data/films/a": large }, "has written 21 MiB to /data/films"],
    ["an SQLite file of any name", { "/data/state": sqlite }, "has the database /data/state,"],
    ["PostgreSQL", { "/data/pg/PG_VERSION": "17" }, "has the database /data/pg/PG_VERSION,"],
    [
      "any file in a VOLUME",
      { "/config/key": "1" },
      "has written files to /config, which its image",
    ],
    ["a name with a line break", { "/data/a\nb.db": "1" }, "has the database /data/a?b.db,"],
  ])("%s are data, although the volume has files", async (_, files, problem) =>
    expect(await problemsWith(files)).toEqual([expect.stringContaining(`app ${problem}`)]),
  );

  test.each<[string, Record<string, string>]>([
    ["the image's own files", {}],
    ["a few small files", { "/data/settings.json": "{}", "/data/app.pid": "1" }],
    ["caches", { "/data/.cache/model": large, "/config/page_cache/index.db": sqlite }],
    ["temporary files and logs", { "/data/tmp/upload": large, "/config/logs/today": "text" }],
    ["the files of a volume", { "/kept/notes.db": sqlite }],
  ])("%s are none", async (_, files) => expect(await problemsWith(files)).toEqual([]));

  test("a folder that gets a volume is left to the check of that volume, but not a folder below it", async () => {
    const files = { "/config/key": "1" };
    expect(await problemsWith(files, { covered: { app: ["/config"] } })).toEqual([]);
    expect(await problemsWith(files, { covered: { app: ["/"], other: ["/config"] } })).toHaveLength(
      1,
    );
  });

  test("the files of a job are meant to go with it", async () =>
    expect(
      await problemsWith({ "/data/a.db": "1" }, {}, { "batch.kubernetes.io/job-name": "import" }),
    ).toEqual([]));
});

test.each([
  ["notes-5d9c7b6f4-x2k9p", true],
  ["notes-0", true],
  ["notes-db-0", false],
  ["notes-db-5d9c7b6f4-x2k9p", false],
])("%s is a pod of the workload notes: %s", (pod, expected) =>
  expect(isPodOf("notes", pod)).toBe(expected),
);
