import type { LayerRules, PreparationOf } from "../../../../components/layer";
import { type Listener, tcp } from "../../../../inventory/checks/contract";
import type { Draft } from "../../../../inventory/draft";
import type { Finding } from "../../../../inventory/fault";

function bannerFindings({ inventory }: Draft): Finding[] {
  const banner = (inventory as { readonly banner?: { readonly text?: string } }).banner;
  return banner?.text !== undefined && banner.text === inventory.site
    ? [{ path: ["banner", "text"], reason: "is only the site's name; write a sentence" }]
    : [];
}

function bannerListeners(): Listener[] {
  return tcp("the banner", 4242);
}

const preparation: PreparationOf = (site) => {
  const { banner } = site as { readonly banner?: { readonly text: string } };
  return banner === undefined ? {} : { files: { "/etc/issue.net": `${banner.text}\n` } };
};

export const bannerRules: LayerRules = {
  findings: bannerFindings,
  listeners: bannerListeners,
  preparation,
};
