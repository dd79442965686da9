import { onHost } from "../../description";
import { STAMP } from "../../files/read";
import type { InputFault, Kind, Reader, Session } from "../../kind";
import { shellScripts } from "../../shell-file";
import { type InstalledSet, installedSet, liveDownload } from "./record";
import type { ArtifactInputs, Download } from "./resource";

const script = shellScripts(__dirname, "kind.sh", { STAMP });
const READ = script("read_artifact");
const INSTALL = script("install_artifact");
const REMOVE = script("remove_artifact");

const TIMEOUT_SECONDS = 1800;

export const kind: Kind<ArtifactInputs> = {
  type: "croft:host:Artifact",
  onChange: { access: "silent", set: "replace", version: "update", downloads: "update" },

  check({ set, version, downloads }) {
    const faults: InputFault[] = [];
    if (!/^[\w.-]+$/.test(set)) {
      faults.push({ property: "set", reason: `"${set}" is not a file name` });
    }
    if (!/^\S+$/.test(version)) {
      faults.push({ property: "version", reason: `"${version}" is not a version` });
    }
    downloads.forEach((download, i) => {
      for (const [property, reason] of downloadFaults(download)) {
        faults.push({ property: `downloads[${i}].${property}`, reason });
      }
    });
    return faults;
  },

  id: ({ access, set }) => `${access.host}:${set}`,

  describe({ op, inputs: { access, set, version } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "remove", object: `the files of ${set}` };
    return { subject, verb: "install", object: `${set} ${version}` };
  },

  async read(reader, declared) {
    const found = await readInstalled(reader, declared);
    return (
      found && {
        inputs: {
          ...declared,
          version: found.version,
          downloads: declared.downloads.flatMap((download, i) => {
            const live = liveDownload(download, found.downloads.get(i));
            return live === undefined ? [] : [live];
          }),
        },
      }
    );
  },

  create: (session, inputs) => install(session, inputs),
  update: (session, _olds, news) => install(session, news),

  async delete(session, { access, set }) {
    await session.run(access, { text: REMOVE, vars: { set } });
  },
};

async function readInstalled(
  reader: Reader,
  inputs: ArtifactInputs,
): Promise<InstalledSet | undefined> {
  const { facts } = await reader.probe(inputs.access, { text: READ, vars: { set: inputs.set } });
  const { record, stamps = "", sums = "" } = facts;
  return record === undefined ? undefined : installedSet(record, stamps, sums);
}

/** Downloads only what is not already installed intact. */
async function install(session: Session, inputs: ArtifactInputs): Promise<void> {
  const found = await readInstalled(session, inputs);
  const keep: string[] = [];
  const wanted: string[] = [];
  inputs.downloads.forEach((download, i) => {
    const { sha256, strip, path, url } = download;
    const mode = strip < 0 ? download.mode : "-";
    const installed = found?.downloads.get(i);
    const live = liveDownload(download, installed);
    if (live?.sha256 === sha256 && live.path === path && live.mode === download.mode) {
      keep.push(...(installed?.lines ?? []));
    } else {
      wanted.push(`${i} ${sha256} ${strip} ${mode} ${path} ${url}`);
    }
  });
  const vars = {
    set: inputs.set,
    version: inputs.version,
    downloads: wanted.join("\n"),
    keep: keep.join("\n"),
  };
  await session.run(inputs.access, { text: INSTALL, vars }, { timeoutSeconds: TIMEOUT_SECONDS });
}

function downloadFaults({ url, sha256, path, mode, strip }: Download): [string, string][] {
  const faults: [string, string][] = [];
  if (!/^https?:\/\/\S+$/.test(url)) {
    faults.push(["url", `"${url}" is not an HTTP URL`]);
  }
  if (!/^[0-9a-f]{64}$/.test(sha256)) {
    faults.push(["sha256", `"${sha256}" is not a SHA-256 in hex`]);
  }
  // Spaces separate the fields of the record on the host.
  if (!/^\/\S+$/.test(path)) {
    faults.push(["path", `"${path}" is not an absolute path without spaces`]);
  }
  if (strip < 0 && !/^[0-7]{4}$/.test(mode)) {
    faults.push(["mode", `"${mode}" is not an octal mode like "0755"`]);
  }
  return faults;
}
