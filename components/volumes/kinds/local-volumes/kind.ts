import type { Kind, Reader, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { findFolders, folderConstants, hasData } from "../../live/folders";
import { describeMissing, localFolder } from "../../live/local-disk";
import { unmountedFaults } from "../../live/mount-check";
import type { LocalVolumesInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", folderConstants);
const CREATE = script("create_volumes");
const ERASE = script("erase_volumes");

/** Many small files on a memory card. */
const ERASE_SECONDS = 3600;

const foldersOf = (reader: Reader, { workers }: LocalVolumesInputs) =>
  findFolders(reader, { directory: "", volumeHosts: [], workers }, []);

/** The workers that get volumes which they did not have in the last run. */
function additions({ hosts, workers }: LocalVolumesInputs, olds?: LocalVolumesInputs) {
  return workers.flatMap((access) => {
    const claims = Object.keys(hosts).filter(
      (claim) => hosts[claim] === access.host && olds?.hosts[claim] !== access.host,
    );
    return claims.length === 0 ? [] : { access, claims };
  });
}

async function apply(session: Session, news: LocalVolumesInputs, olds?: LocalVolumesInputs) {
  for (const { access, claims } of additions(news, olds))
    await session.run(access, { text: CREATE, vars: { claims: claims.join(" ") } });
  if (news.erased.length === 0) return;
  const erase = { text: ERASE, vars: { claims: news.erased.join(" ") } };
  for (const access of news.workers.filter(({ offline }) => offline !== true))
    await session.run(access, erase, { timeoutSeconds: ERASE_SECONDS });
}

export const kind: Kind<LocalVolumesInputs> = {
  type: "croft:volumes:LocalVolumes",
  onChange: { hosts: "update", erased: "update", workers: "silent" },
  id: () => "local-volumes",
  sentence: (verb) => `${verb === "delete" ? "leave" : "prepare"} the folders of local volumes`,

  async read(reader, declared) {
    const folders = await foldersOf(reader, declared);
    const online = declared.workers.flatMap(({ host, offline }) => (offline ? [] : host));
    const warnings = Object.entries(declared.hosts)
      .filter(([claim, host]) => online.includes(host) && !hasData(folders, host, claim))
      .map(([claim, host]) => {
        const { problem, advice } = describeMissing(claim, host);
        return `volume ${claim}: ${problem}. ${advice}`;
      });
    const isGone = (claim: string) => ![...folders.values()].some((its) => its.has(claim));
    return { inputs: { ...declared, erased: declared.erased.filter(isGone) }, warnings };
  },

  async refuse(reader, declared, live) {
    const faults = additions(declared, live).map(({ access, claims }) =>
      access.offline === true
        ? [`${access.host} is not on, and cannot get ${claims.join(", ")}; write another \`host\``]
        : unmountedFaults(reader, access, claims.map(localFolder)),
    );
    return (await Promise.all(faults)).flat();
  },

  create: (session, inputs) => apply(session, inputs),
  update: (session, olds, news) => apply(session, news, olds),
  delete: () => Promise.resolve(),
};
