import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";
import { entryNameFindings } from "../../inventory/validate/names";
import type { Layer, PreparationOf } from "../layer";
import { planScripts } from "./plan";
import { removalFile, renderRemoval } from "./render";
import { scriptsSection } from "./schema";

function unknownNames(draft: Draft, field: "hosts" | "classes", noun: string): Finding[] {
  const { inventory, isRefused } = draft;
  if (isRefused([field])) return [];
  const known = Object.keys(inventory[field] ?? {});
  return Object.entries(inventory.scripts ?? {}).flatMap(([script, its]) =>
    (its?.[field] ?? []).flatMap((name, index) => {
      if (name === undefined || known.includes(name) || isRefused([field, name])) return [];
      const reason = `there is no ${noun} ${shown(name)}; ${didYouMean(name, known)}`;
      return [{ path: ["scripts", script, field, index], reason }];
    }),
  );
}

const scriptsFindings = (draft: Draft): Finding[] => [
  ...entryNameFindings("scripts", draft.inventory.scripts),
  ...unknownNames(draft, "hosts", "host"),
  ...unknownNames(draft, "classes", "class"),
];

const prepareScripts: PreparationOf = (site, host) => ({
  files: Object.fromEntries(
    planScripts(site, host).map((script) => [removalFile(script.name), renderRemoval(script)]),
  ),
});

export const scriptsLayer: Layer = {
  section: scriptsSection,
  findings: scriptsFindings,
  preparation: prepareScripts,
};
