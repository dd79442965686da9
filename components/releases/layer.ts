import type { Layer } from "../layer";
import { chartFaults } from "./artifacts";
import { imageFaults } from "./containers/images";
import { releasesDescribers } from "./describe";
import { jobsTopic } from "./health/jobs";
import { releasesTopic } from "./health/releases";
import { releasesSection } from "./schema";
import { withDefaultHost } from "./schema/default-host";
import { withReleaseValues } from "./schema/values-files";
import { secretValueFaults } from "./secrets/validate";
import { releasesFindings } from "./validate";

export const releasesLayer: Layer = {
  section: releasesSection,
  expand: (written, textAt) =>
    withReleaseValues({ ...written, value: withDefaultHost(written.value) }, textAt),
  findings: releasesFindings,
  secrets: {
    secretSeed:
      "The seed of all [`generated` secrets](applications.md#secrets) of releases. Never change it.",
    "RELEASE.NAME": "The value of a release's [`given` secret](applications.md#secrets).",
  },
  secretFaults: secretValueFaults,
  downloadFaults: (site, sources) => [...chartFaults(site, sources), ...imageFaults(site, sources)],
  describers: { "croft:releases:Releases": releasesDescribers },
  status: { cluster: releasesTopic, jobs: jobsTopic },
};
