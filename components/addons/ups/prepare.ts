import type { PreparationOf } from "../../layer";
import { planUps } from "./plan";

/** The packages' own services do nothing until somebody edits /etc/nut/nut.conf, which Croft leaves alone. */
export const prepareUps: PreparationOf = (site, { name }) => {
  const plan = planUps(site);
  if (!plan?.hosts.some((host) => host.name === name)) return {};
  return { packages: ["nut-client", ...(plan.own?.host === name ? ["nut-server"] : [])] };
};
