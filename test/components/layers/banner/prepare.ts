import type { PreparationOf } from "#components/layer";

export const prepareBanner: PreparationOf = (site) => {
  const { banner } = site as { readonly banner?: { readonly text: string } };
  return banner === undefined ? {} : { files: { "/etc/issue.net": `${banner.text}\n` } };
};
