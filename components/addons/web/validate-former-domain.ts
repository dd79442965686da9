import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";

/** Warns of each setting with a web app's name in the domain that `init` has written, once `web.domain` is another. */
export function formerDomainFindings({ inventory }: Draft): Finding[] {
  const { site, web, hosts = {}, neighbours = {}, releases = {}, monitoring, scripts } = inventory;
  const domain = web?.domain?.toLowerCase();
  const former = `${site}.internal`;
  if (site === undefined || domain === undefined || `.${domain}`.endsWith(`.${former}`)) return [];
  // These keep their names in it.
  const machines = [
    ...Object.keys({ ...hosts, ...neighbours }),
    ...Object.keys(releases).filter((name) => releases[name]?.address !== undefined),
  ];
  const mention = new RegExp(
    String.raw`(?<![\w@-]|\w\.)(?:([\w-]+)\.)?${site}\.internal(?![\w-]|\.\w)`,
    "g",
  );
  return textsIn({ web, releases, monitoring, scripts }, []).flatMap(([path, text]) => {
    const [name] =
      [...text.matchAll(mention)].find(([, label = ""]) => !machines.includes(label)) ?? [];
    if (name === undefined) return [];
    const reason = `has ${name}, but the web apps are in ${domain}; write ${name.replace(former, domain)}`;
    return { path, reason, warning: true };
  });
}

function textsIn(value: unknown, path: Path): (readonly [Path, string])[] {
  if (typeof value === "string") return [[path, value]];
  if (Array.isArray(value)) return value.flatMap((item, index) => textsIn(item, [...path, index]));
  if (!isMapping(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => textsIn(item, [...path, key]));
}
