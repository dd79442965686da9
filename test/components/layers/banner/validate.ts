import { type LayerValidation, type Listener, tcp } from "#inventory/validate/contract";
import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";

function bannerFindings({ inventory }: Draft): Finding[] {
  const banner = (inventory as { readonly banner?: { readonly text?: string } }).banner;
  return banner?.text !== undefined && banner.text === inventory.site
    ? [{ path: ["banner", "text"], reason: "is only the site's name; write a sentence" }]
    : [];
}

function bannerListeners(): Listener[] {
  return tcp("the banner", 4242);
}

export const bannerValidation: LayerValidation = {
  findings: bannerFindings,
  listeners: bannerListeners,
};
