import type { Describer } from "../../provider/description";
import type { LayerDescribers } from "../common/plugin-descriptions";
import type { Layer } from "../layer";
import { chartFaults } from "./artifacts";
import { imageFaults } from "./containers/images";
import { jobsTopic } from "./health/jobs";
import { releasesTopic } from "./health/releases";
import { releasesSection } from "./schema";
import { withDefaultHost } from "./schema/default-host";
import { withReleaseValues } from "./schema/values-files";
import { ownerOfRelease } from "./secrets/secrets";
import { secretValueFaults } from "./secrets/validate";
import { releasesFindings } from "./validate";

/** Its ReleaseObjects say what changes and what has drifted, in the inventory's terms. */
const helmRelease: Describer<{ readonly name: string }> = {
  describe({ op, isReplacement, inputs: { name } }) {
    const subject = { release: ownerOfRelease(name) };
    if (op === "delete")
      return { subject, verb: "uninstall", object: name, isSubject: subject.release === name };
    if (isReplacement) return { subject, verb: "reinstall", object: name };
    const verb = op === "create" ? "install" : "update";
    return { subject, verb, object: `the Helm release ${name}`, isMinor: true, isComplete: true };
  },
  driftLabel: () => undefined,
};

const releasesDescribers: LayerDescribers = { "kubernetes:helm.sh/v3:Release": helmRelease };

export const releasesLayer: Layer = {
  section: releasesSection,
  expand: (written, textAt) =>
    withReleaseValues({ ...written, value: withDefaultHost(written.value) }, textAt),
  findings: releasesFindings,
  secrets: {
    secretSeed:
      "The seed of all [`generated` secrets](../guides/applications.md#secrets) of releases. Never change it.",
    "RELEASE.NAME": "The value of a release's [`given` secret](../guides/applications.md#secrets).",
  },
  secretFaults: secretValueFaults,
  downloadFaults: (site, sources) => [...chartFaults(site, sources), ...imageFaults(site, sources)],
  describers: { "croft:releases:Releases": releasesDescribers },
  status: { cluster: releasesTopic, jobs: jobsTopic },
};
