import type { Layer } from "#components/layer";
import { prepareBanner } from "./prepare";
import { bannerSection } from "./schema";
import { bannerFindings, bannerListeners } from "./validate";

export const bannerLayer: Layer = {
  section: bannerSection,
  findings: bannerFindings,
  listeners: bannerListeners,
  preparation: prepareBanner,
  secrets: { bannerToken: "Lets the banner be edited." },
  status: {
    banner: { questions: () => ({}), evaluate: () => ({ summary: "shown", problems: [] }) },
  },
};
