import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

export const cases = faultCases("host keys", [
  {
    title: "no host key",
    edits: [[`    hostKey: ${hostKey("A")}\n`, ""]],
    faults: [
      "site.yaml:13:3 hosts.gw.hostKey: is missing; fetch and check it with `npx croft trust --stack STACK gw`",
    ],
  },
  {
    title: "a fingerprint",
    edits: [[`${hostKey("A")}`, "SHA256:47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU"]],
    faults: [
      'site.yaml:17:5 hosts.gw.hostKey: is a fingerprint; write the public key, like "ssh-ed25519 AAAAC3Nza..."',
    ],
  },
  {
    title: "a line of ssh-keyscan",
    edits: [[`${hostKey("A")}`, `192.168.1.10 ${hostKey("A")}`]],
    faults: [
      'site.yaml:17:5 hosts.gw.hostKey: begins with the host\'s name; remove that, leaving "ssh-ed25519 AAAA..."',
    ],
  },
  {
    title: "a key of another kind",
    edits: [[`${hostKey("A")}`, "ssh-rsa AAAAB3NzaC1yc2E"]],
    faults: [
      'site.yaml:17:5 hosts.gw.hostKey: is not an ed25519 key; write the public key, like "ssh-ed25519 AAAAC3Nza..."',
    ],
  },
  {
    title: "a key cut short",
    edits: [[`${hostKey("A")}`, hostKey("A").slice(0, -6)]],
    faults: [
      "site.yaml:17:5 hosts.gw.hostKey: is damaged: not the 51 bytes of an ed25519 key; copy the whole key again",
    ],
  },
  {
    title: "a private key",
    edits: [[`${hostKey("A")}`, '"-----BEGIN OPENSSH PRIVATE KEY-----"']],
    faults: [
      "site.yaml:17:5 hosts.gw.hostKey: is a private key, which does not belong here; create a new key on the host, and write its public half",
    ],
  },
  {
    title: "one key for two machines",
    edits: [[`${hostKey("C")}`, `${hostKey("B")}`]],
    faults: [
      "site.yaml:28:5 hosts.den.hostKey: is also the key of hosts.nas; if one is a clone of the other, create a new key on the clone (`rm /etc/ssh/ssh_host_*; ssh-keygen -A`)",
    ],
  },
]);
