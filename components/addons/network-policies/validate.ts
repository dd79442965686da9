import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";
import { hostNetwork } from "../../releases/containers/containers";
import { draftContainers, type DraftRelease, found } from "../../releases/validate/drafts";
import { isReleaseName } from "../../releases/schema/network-policy";
import { draftPages } from "../../releases/schema/page";
import { connectorFindings } from "./connector";
import { isPublicRelease } from "./public-release";

function policyFindings(draft: Draft): Finding[] {
  const { kubernetes, releases = {} } = draft.inventory;
  return Object.entries(releases).flatMap(([name, release = {}]) => {
    const path: Path = ["releases", name, "networkPolicy"];
    if (release.chart !== undefined && kubernetes?.chartPolicies === false)
      return found(
        path,
        release.networkPolicy !== undefined &&
          "has no effect on a chart; remove `chartPolicies: false` from `kubernetes`, or remove this",
      );
    const faults = nameFindings(draft, name, release, path);
    if (faults.length > 0) return faults;
    if (kubernetes?.networkPolicies !== false) return egressWarnings(draft, name, release, path);
    // Only a warning, so that the option can be turned off for a while.
    return warned(
      path,
      release.networkPolicy !== undefined &&
        "has no effect, since no release is isolated; remove `networkPolicies: false` from `kubernetes`, or remove this",
    );
  });
}

const warned = (path: Path, reason: string | false): Finding[] =>
  found(path, reason).map((finding) => ({ ...finding, warning: true }));

const homeAdvice = (release: string) =>
  `write \`networkPolicy: { toHome: true }\` in releases.${release}`;

function nameFindings(draft: Draft, name: string, release: DraftRelease, path: Path): Finding[] {
  const releases = new Map(Object.entries(draft.inventory.releases ?? {}));
  const unknown = (other: string) => {
    if (other === name) return "is this release itself; remove it";
    if (releases.has(other) || draft.isRefused(["releases", other])) return undefined;
    const others = [...releases.keys()].filter((otherName) => otherName !== name);
    return `${other} is not a release; ${others.length === 0 ? "remove it" : didYouMean(other, others)}`;
  };
  const byClients = (other: string) =>
    draftContainers(draft).some((container) => container.release === other) &&
    `remove it, and add ${name} to releases.${other}.networkPolicy.from`;
  const unreachable = (destination: string) => {
    if (!isReleaseName(destination)) {
      const [owner] = [...releases].find(([, config]) => config?.address === destination) ?? [];
      if (owner === name) return "is this release's own address; remove it";
      return (
        owner &&
        `${destination} leads to the pods of ${owner}, which a policy knows only by name; ${byClients(owner) || `write ${owner}`}`
      );
    }
    if (destination === "home" && !releases.has(destination))
      return `home is not a release; ${homeAdvice(name)}`;
    const advice = byClients(destination);
    return (
      unknown(destination) ??
      (advice &&
        `${destination} is a release from images, which names its clients itself; ${advice}`)
    );
  };
  const { from = [], to = [] } = release.networkPolicy ?? {};
  return [
    ...from.flatMap((other, index) => found([...path, "from", index], other && unknown(other))),
    ...to.flatMap((other, index) => found([...path, "to", index], other && unreachable(other))),
  ];
}

/** Where a release is less confined than its owner may believe. */
function egressWarnings(draft: Draft, name: string, release: DraftRelease, path: Path): Finding[] {
  const { to, toHome } = release.networkPolicy ?? {};
  if (!isPublicRelease(draft.inventory.web, name, release, draftPages(name, release)))
    return warned(
      [...path, "to"],
      to !== undefined &&
        "has no effect, since a release that is not public may connect to anything; remove this",
    );
  if (toHome || draft.inventory.web?.tunnel === name) return [];
  return draftContainers(draft).flatMap((container) =>
    warned(
      [...container.path, "network"],
      container.release === name &&
        container.config.network === hostNetwork &&
        `no policy applies in a node's network, so this public release reaches the whole home network; remove this, or ${homeAdvice(name)}`,
    ),
  );
}

export const networkPoliciesFindings = (draft: Draft): Finding[] => [
  ...policyFindings(draft),
  ...connectorFindings(draft),
];
