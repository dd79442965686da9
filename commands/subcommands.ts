import type { Command } from "./run";

type Subcommand = { readonly summary: string } & (
  | { readonly load: () => Promise<Command<unknown, boolean | number>> }
  | {
      /** Starts a module outside commands/, which reads its arguments from `process.argv`. */
      readonly start: () => Promise<unknown>;
      /** Arguments before the caller's own. @default none */
      readonly args?: readonly string[];
    }
);

type Subcommands = Readonly<Record<string, Subcommand>>;

/**
 * The subcommands of `npx croft` by task, in the order of its help. Each is loaded only when it
 * runs.
 */
export const TASKS: Readonly<Record<string, Subcommands>> = {
  "Set up and change a site": {
    init: {
      summary: "prepare machines, and write the files of a new site",
      load: async () => (await import("./init/command.js")).initCommand,
    },
    import: {
      summary: "convert a Compose file into a release, and copy its data",
      load: async () => (await import("./import/command.js")).importCommand,
    },
    secret: {
      summary: "list, show and set secrets",
      load: async () => (await import("./secret/command.js")).secretCommand,
    },
    check: {
      summary: "validate the inventory and the lock file, and list what the site would have",
      load: async () => (await import("./check/command.js")).checkCommand,
    },
    preview: {
      summary: "show how the machines differ from the inventory",
      load: async () => (await import("./up/command.js")).previewCommand,
    },
    up: {
      summary: "make the machines match the inventory",
      load: async () => (await import("./up/command.js")).upCommand,
    },
    lock: {
      summary: "lock the hashes of everything that hosts download",
      load: async () => (await import("./lock/command.js")).lockCommand,
    },
    trust: {
      summary: "verify the machines' SSH host keys, and write them into the inventory",
      load: async () => (await import("./trust/command.js")).trustCommand,
    },
  },
  "Every day": {
    status: {
      summary: "check the site's health, and list what needs your attention",
      load: async () => (await import("./status/command.js")).statusCommand,
    },
    ps: {
      summary: "list the containers, with their versions, hosts, states and memory",
      load: async () => (await import("./containers/ps.js")).psCommand,
    },
    logs: {
      summary: "print or follow the logs of a release, a container or a host",
      load: async () => (await import("./logs/command.js")).logsCommand,
    },
    exec: {
      summary: "run a shell or a command in a container",
      load: async () => (await import("./containers/exec.js")).execCommand,
    },
    restart: {
      summary: "replace the pods of a release, and wait until they are ready",
      load: async () => (await import("./restart/command.js")).restartCommand,
    },
    kubectl: {
      summary: "run kubectl on a control plane",
      load: async () => (await import("./containers/exec.js")).kubectlCommand,
    },
  },
  "Upgrade applications": {
    outdated: {
      summary: "list newer versions of images, charts, Kubernetes, containerd and Ceph",
      load: async () => (await import("./outdated/command.js")).outdatedCommand,
    },
    update: {
      summary: "write newer versions of a release into the inventory and the lock file",
      load: async () => (await import("./update/command.js")).updateCommand,
    },
    drill: {
      summary:
        "start a release on a copy of its backup, to prove the backup or rehearse an upgrade",
      load: async () => (await import("./drill/command.js")).drillCommand,
    },
    rollback: {
      summary: "bring back the versions and the data that a release had before its upgrade",
      load: async () => (await import("./rollback/command.js")).rollbackCommand,
    },
  },
  "Back up and recover": {
    backup: {
      summary: "back up everything, the Pulumi state or one release now",
      load: async () => (await import("./backup/command.js")).backupCommand,
    },
    restore: {
      summary: "list backups, and restore from them",
      load: async () => (await import("./restore/command.js")).restoreCommand,
    },
    recover: {
      summary: "bring back the project and its state from the backups, on a new workstation",
      load: async () => (await import("./recover/command.js")).recoverCommand,
    },
  },
  "Manage machines": {
    host: {
      summary: "add a machine, or replace a dead, reinstalled or old one and bring back its data",
      load: async () => (await import("./host/command.js")).hostCommand,
    },
    move: {
      summary: "move volumes to another node, or between local and shared storage",
      load: async () => (await import("./move/command.js")).moveCommand,
    },
    patch: {
      summary: "install the distribution's updates, and reboot one host after another",
      load: async () => (await import("./patch/command.js")).patchCommand,
    },
    power: {
      summary: "switch hosts on and off",
      load: async () => (await import("./power/command.js")).powerCommand,
    },
    peer: {
      summary: "print the WireGuard configuration of a laptop or a phone, or write its other files",
      load: async () => (await import("./peer/command.js")).peerCommand,
    },
    maas: {
      summary: "have MaaS install the hosts, and take their roles from its tags",
      load: async () => (await import("./maas/command.js")).maasCommand,
    },
  },
  "Try things out": {
    lab: {
      summary: "run a site on disposable hosts in containers",
      start: () => import("../lab/main.js"),
    },
    rehearse: {
      summary: "apply an inventory change in the lab, and report what it interrupts",
      start: () => import("../lab/main.js"),
      args: ["rehearse"],
    },
    alert: {
      summary: "send a test message to each receiver of alerts",
      load: async () => (await import("./alert/command.js")).alertCommand,
    },
    picture: {
      summary: "draw a site from its inventory",
      load: async () => (await import("./picture/command.js")).pictureCommand,
    },
  },
};

export const SUBCOMMANDS: Subcommands = Object.fromEntries(
  Object.values(TASKS).flatMap(Object.entries),
);
