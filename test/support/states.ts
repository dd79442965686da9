import type { HostAccess } from "../../provider/access";

interface Given {
  /** When it was saved. */
  readonly time?: string;
  /** When its first run began. */
  readonly created?: string;
  readonly machines?: readonly HostAccess[];
  readonly releases?: readonly string[];
  /** The host whose backups are set up. @default none */
  readonly backupHost?: string;
}

/** A small state, as `pulumi stack export` prints it. */
export function exportedState({
  time = "2026-12-01T10:00:00Z",
  created = "2026-11-01T09:00:00.123456789Z",
  machines = [],
  releases = [],
  backupHost,
}: Given = {}): string {
  const resource = (type: string, name: string, inputs = {}) => ({
    urn: `urn:pulumi:home::croft::${type}::${name}`,
    type,
    inputs,
    created,
  });
  const resources = [
    resource("pulumi:pulumi:Stack", "croft-home"),
    ...machines.map((access) => resource("croft:host:Machine", access.host, { access })),
    ...releases.map((name) => resource("croft:releases:ReleaseObjects", `releases-${name}`)),
    ...(backupHost === undefined
      ? []
      : [resource("croft:backups:HostBackup", backupHost, { access: { host: backupHost } })]),
  ];
  return `${JSON.stringify({ version: 3, deployment: { manifest: { time }, resources } })}\n`;
}
