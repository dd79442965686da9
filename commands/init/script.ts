import { recordConstants } from "../../provider/ownership/record";
import { shellScripts } from "../../provider/shell-file";

/** What `init` writes on a machine. Of sudo's rules, the last one counts. */
export const machineFiles = {
  SUDOERS_FILE: "/etc/sudoers.d/zz-croft",
  LID_FILE: "/etc/systemd/logind.conf.d/croft-lid.conf",
  SLEEP_FILE: "/etc/systemd/sleep.conf.d/croft-lid.conf",
};

export const machineScript = shellScripts(__dirname, "machine.sh", {
  ...machineFiles,
  ...recordConstants,
});
