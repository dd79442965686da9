import { utils } from "ssh2";

export interface HostKey {
  /** "ssh-ed25519 AAAA...", for the inventory. */
  readonly pinned: string;
  /** cloud-init user data that installs this key on the machine. */
  readonly userData: string;
}

/**
 * A new SSH host key for a machine that is about to be installed, so that nobody has to trust
 * whoever answers first.
 * @see cloudinit.readthedocs.io, module "SSH"
 */
export function makeHostKey(): HostKey {
  const pair = utils.generateKeyPairSync("ed25519");
  const pinned = pair.public.split(" ").slice(0, 2).join(" ");
  // ssh2 drops a leading zero byte of the key, which damages one key in 256.
  if (Buffer.from(pinned.split(" ")[1]!, "base64").length !== 51) return makeHostKey();
  const lines = pair.private.trim().split("\n");
  const userData = [
    "#cloud-config",
    "ssh_deletekeys: true",
    "ssh_keys:",
    "  ed25519_private: |",
    ...lines.map((line) => `    ${line}`),
    `  ed25519_public: ${pinned}`,
    "",
  ].join("\n");
  return { pinned, userData };
}
