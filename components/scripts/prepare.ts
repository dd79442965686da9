import type { PreparationOf } from "../layer";
import { planScripts } from "./plan";
import { removalFile, renderRemoval } from "./render";

export const prepareScripts: PreparationOf = (site, host) => ({
  files: Object.fromEntries(
    planScripts(site, host).map((script) => [removalFile(script.name), renderRemoval(script)]),
  ),
});
