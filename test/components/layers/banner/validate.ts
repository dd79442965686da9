import { type Listener, tcp } from "#inventory/validate/contract";
import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";

export function bannerFindings({ inventory }: Draft): Finding[] {
  const banner = (inventory as { readonly banner?: { readonly text?: string } }).banner;
  return banner?.text !== undefined && banner.text === inventory.site
    ? [{ path: ["banner", "text"], reason: "is only the site's name; write a sentence" }]
    : [];
}

export function bannerListeners(): Listener[] {
  return tcp("the banner", 4242);
}
