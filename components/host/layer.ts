import { setUpMark } from "../../provider/ownership/record";
import type { Layer, PreparationOf } from "../layer";
import { renderChrony } from "./render";
import { wakingFiles } from "./wake-on-lan";

/**
 * Once a package has replaced a library, needrestart restarts all units that still use the old one,
 * in Ubuntu by default. Croft's work runs as units too, and would be killed half-way, perhaps by an
 * unattended upgrade.
 *
 * @see needrestart.conf, $nrconf{override_rc}
 */
const undisturbed = {
  [setUpMark]: "$nrconf{override_rc}{qr(^croft-)} = 0;\n",
};

/** What every host has, whatever runs on it. */
export const prepareHost: PreparationOf = (site, { facing, power, packages = [] }) => ({
  packages: [
    "ca-certificates",
    "chrony",
    "curl",
    ...(facing === "internet" || site.firewall ? ["nftables"] : []),
    ...(power?.kind === "wake-on-lan" ? ["ethtool"] : []),
    ...packages,
  ],
  // The operating system itself.
  memoryMiB: 256,
  files: {
    "/etc/chrony/chrony.conf": renderChrony(site.timeServers),
    ...undisturbed,
    ...(power?.kind === "wake-on-lan" && wakingFiles(power.mac)),
  },
});

export const hostLayer: Layer = {
  preparation: prepareHost,
};
