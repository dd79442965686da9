import type { Host, Site } from "#inventory/site";
import { bracketed } from "#provider/text";
import { builtRegistry } from "../../releases/schema/build";
import { registryFolder, registryPort } from "./live/places";

export const registryConfigurationPath = "/etc/croft/builds/registry.yml";
export const registryHostsPath = `/etc/containerd/certs.d/${builtRegistry}/hosts.toml`;

const addressOf = ({ meshAddress }: Host) => `${bracketed(meshAddress)}:${registryPort}`;

/**
 * The registry that nodes pull from. It accepts no push from anybody, so it needs no login. It has
 * no cache, since other processes change its storage.
 * @see distribution, "Configuring a registry", section `maintenance`
 */
export function renderRegistry(builder: Host): string {
  return `version: 0.1
log:
  level: warn
storage:
  filesystem:
    rootdirectory: ${registryFolder}
  maintenance:
    readonly:
      enabled: true
    uploadpurging:
      enabled: false
http:
  addr: "${addressOf(builder)}"
`;
}

/**
 * The unit restarts without limit, since the mesh's address appears late at boot. Linux accepts
 * packets for that address on every interface, so the unit also filters by sender.
 */
export function renderRegistryUnit({ mesh }: Site): string {
  return `[Unit]
Description=Registry of the images that this host has built
After=network.target
StartLimitIntervalSec=0

[Service]
User=docker-registry
ExecStart=/usr/bin/docker-registry serve ${registryConfigurationPath}
IPAddressDeny=any
IPAddressAllow=${mesh.network}
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`;
}

/**
 * Where a node's containerd finds built images. The mesh encrypts the connection.
 * @see containerd docs/hosts.md
 */
export function renderRegistryHosts(builder: Host): string {
  return `server = "http://${addressOf(builder)}"
capabilities = ["pull", "resolve"]
`;
}
