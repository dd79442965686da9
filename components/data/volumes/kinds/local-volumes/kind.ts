import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { describeErasure } from "../../describe";
import { findLocalFolders, folderConstants, hasData } from "../../live/folders";
import { describeMissing, directoryOn, parseLocation } from "../../live/local-disk";
import { unmountedFaults } from "../../live/mount-check";
import type { LocalVolumesInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", folderConstants);
const CREATE = script("create_volumes");
const ERASE = script("erase_volumes");

/** Many small files on a memory card. */
const ERASE_SECONDS = 3600;

/** The locations that get volumes which they did not have in the last run. */
function additions({ hosts, workers }: LocalVolumesInputs, olds?: LocalVolumesInputs) {
  const added = Object.keys(hosts).filter((claim) => hosts[claim] !== olds?.hosts[claim]);
  return [...new Set(added.map((claim) => hosts[claim]!))].map((location) => {
    const { host, disk } = parseLocation(location);
    return {
      access: workers.find((access) => access.host === host)!,
      directory: directoryOn(disk),
      claims: added.filter((claim) => hosts[claim] === location),
    };
  });
}

async function apply(session: Session, news: LocalVolumesInputs, olds?: LocalVolumesInputs) {
  const abandoned = (news.abandoned ?? []).join(" ");
  for (const { access, directory, claims } of additions(news, olds))
    await session.run(access, {
      text: CREATE,
      vars: { directory, abandoned, claims: claims.join(" ") },
    });
  if (news.erased.length === 0) return;
  const erase = { text: ERASE, vars: { claims: news.erased.join(" ") } };
  for (const access of news.workers.filter(({ offline }) => offline !== true))
    await session.run(access, erase, { timeoutSeconds: ERASE_SECONDS });
}

export const kind: Kind<LocalVolumesInputs> = {
  type: "croft:volumes:LocalVolumes",
  onChange: { hosts: "update", erased: "update", abandoned: "silent", workers: "silent" },
  optional: ["abandoned"],
  onlyChecks: true,
  id: () => "local-volumes",
  describe({ op, inputs, live }) {
    const erased = inputs.erased.filter((claim) => !live?.erased.includes(claim));
    const verb = op === "delete" ? "leave" : "prepare";
    return [
      { verb, object: "the folders of local volumes", isComplete: true },
      ...erased.map(describeErasure),
    ];
  },

  async read(reader, declared) {
    const folders = await findLocalFolders(reader, declared.workers);
    const online = declared.workers.flatMap(({ host, offline }) => (offline ? [] : host));
    const warnings = Object.entries(declared.hosts)
      .filter(
        ([claim, location]) =>
          online.includes(parseLocation(location).host) && !hasData(folders, location, claim),
      )
      .map(([claim, location]) => {
        const { problem, advice } = describeMissing(claim, location);
        return `volume ${claim}: ${problem}. ${advice}`;
      });
    const isGone = (claim: string) => ![...folders.values()].some((its) => its.has(claim));
    return { inputs: { ...declared, erased: declared.erased.filter(isGone) }, warnings };
  },

  async refuse(reader, declared, live) {
    const faults = additions(declared, live).map(({ access, directory, claims }) =>
      access.offline === true
        ? [`${access.host} is not on, and cannot get ${claims.join(", ")}; write another \`host\``]
        : unmountedFaults(
            reader,
            access,
            claims.map((claim) => `${directory}/${claim}`),
          ),
    );
    return (await Promise.all(faults)).flat();
  },

  create: (session, inputs) => apply(session, inputs),
  update: (session, olds, news) => apply(session, news, olds),
  delete: () => Promise.resolve(),
};
