import { shown } from "#inventory/one-line";
import { text } from "#inventory/schema/texts";
import { suggest } from "#inventory/suggest";

/** @see capabilities(7) */
const names =
  `ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE
  DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN
  NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT
  SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM`.split(
    /\s+/,
  );

/** Kubernetes' spelling: "NET_ADMIN" for "cap_net_admin". */
export const capabilityName = (written: string) => written.toUpperCase().replace(/^CAP_/, "");

/**
 * Kubernetes accepts any name, so after a typo the container would start without the capability.
 */
export const capability = text((value) => {
  if (names.includes(value)) return undefined;
  const meant = suggest(capabilityName(value), names) ?? "one like NET_ADMIN";
  return `${shown(value)} is not a capability's name; write ${meant}`;
});
