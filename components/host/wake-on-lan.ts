import { shellFile } from "../../provider/shell-file";

/**
 * Most drivers start with Wake-on-LAN off, whatever the firmware allows. A card that does not
 * support it is not an error.
 */
export const ALLOW_WAKING = shellFile(__dirname, "wake-on-lan.sh");

const wakingScript = "/usr/local/lib/croft/wake-on-lan.sh";

/**
 * Files, and no Service: such hosts are often declared stopped, and a new resource on one of those
 * would fail every run.
 */
export function wakingFiles(mac: string): Record<string, string> {
  const unit = "croft-wake-on-lan.service";
  return {
    [wakingScript]: ALLOW_WAKING,
    [`/etc/systemd/system/${unit}`]: renderUnit(mac),
    "/etc/systemd/system/multi-user.target.d/50-croft-wake-on-lan.conf": `[Unit]\nWants=${unit}\n`,
  };
}

/**
 * Runs after the network is configured, and again at every shutdown, since a card may have been
 * reconfigured meanwhile.
 */
function renderUnit(mac: string): string {
  return `[Unit]
Description=Wake-on-LAN
Wants=network-online.target
After=network-online.target

[Service]
Type=oneshot
RemainAfterExit=yes
Environment=mac=${mac}
ExecStart=/bin/sh ${wakingScript}
ExecStop=/bin/sh ${wakingScript}
`;
}
