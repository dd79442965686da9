import type { Kind, Reader } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { firstThenOthers } from "../../../../provider/silence";
import { rows } from "../../../../provider/text";
import {
  claimMounts,
  describeLeft,
  describeSecretChange,
  leftVolumes,
  secretChanges,
} from "../../data-changes";
import { unmountedProbe, unmountedProblems } from "../../live/unmounted";
import type { ReleaseDataInputs } from "./resource";

const FILLED = shellScripts(__dirname, "kind.sh")("read_filled");

export const kind: Kind<ReleaseDataInputs> = {
  type: "croft:releases:ReleaseData",
  onChange: {
    volumes: "update",
    secrets: "update",
    awaited: "update",
    sizes: "silent",
    abandoned: "silent",
    directory: "silent",
    volumeHosts: "silent",
    workers: "silent",
  },
  onlyChecks: true,
  id: () => "releases",
  sentence: (verb) =>
    `${verb === "update" ? "change" : "track"} the volumes and secrets of the releases`,

  read: async (reader, declared) => ({
    inputs: declared,
    warnings: await unmountedWarnings(reader, declared),
  }),

  async refuse(reader, declared, live) {
    if (live === undefined) return [];
    const left = leftVolumes(live.volumes, declared.volumes).filter(
      ({ from }) => !declared.abandoned.includes(from.claim),
    );
    if (left.length === 0) return [];
    const filled = await filledClaims(reader, declared, live);
    // If the new claim already has data, the release is returning to an earlier volume.
    return left
      .filter(({ from, to }) => filled.includes(from.claim) && !(to && filled.includes(to.claim)))
      .map((one) => describeLeft(one, one.to && declared.sizes[one.to.claim]));
  },

  async warn(reader, declared, live) {
    const unmounted = await unmountedWarnings(reader, declared);
    const changes = live === undefined ? [] : secretChanges(live, declared);
    if (live === undefined || changes.length === 0) return unmounted;
    const filled = await filledClaims(reader, declared, live);
    const withData = changes.flatMap((change) => {
      const sources = change.sources.filter((one) => "path" in one || filled.includes(one.claim));
      return sources.length === 0 ? [] : describeSecretChange({ ...change, sources });
    });
    return [...unmounted, ...withData];
  },

  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};

/** The former and the declared claims that have data. If no host can check, the former ones are assumed to have data. */
async function filledClaims(
  reader: Reader,
  { directory, volumeHosts, volumes }: ReleaseDataInputs,
  live: ReleaseDataInputs,
): Promise<string[]> {
  const [former = [], declared = []] = [live.volumes, volumes].map((some) =>
    claimMounts(some).map(({ claim }) => claim),
  );
  const vars = { directory, claims: [...new Set([...former, ...declared])].join("\n") };
  const answers = await firstThenOthers(
    volumeHosts.filter(({ offline }) => offline !== true),
    (host) =>
      reader.probe(host, { text: FILLED, vars }).then(
        ({ facts }) => facts["filled"],
        () => undefined,
      ),
    (answer) => answer !== undefined,
  );
  const answer = answers.find((one) => one !== undefined);
  return answer === undefined ? former : rows(answer);
}

/** A host that does not answer is reported by its own resources. */
async function unmountedWarnings(reader: Reader, inputs: ReleaseDataInputs): Promise<string[]> {
  const warnings = inputs.workers.map(async (access) => {
    const awaited = inputs.awaited.filter(({ host }) => host === access.host);
    if (awaited.length === 0 || access.offline === true) return [];
    const answer = await reader.probe(access, unmountedProbe(awaited)).catch(() => undefined);
    return unmountedProblems(awaited, answer?.stdout).map(
      ({ subject, problem, advice }) => `${subject}: ${problem}. ${advice}`,
    );
  });
  return (await Promise.all(warnings)).flat();
}
