import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { type Site, withRole } from "#inventory/site";
import { Artifact } from "#provider/kinds/artifact/resource";
import { File } from "#provider/kinds/file/resource";
import type { ManagedHost } from "../../host/managed-host";
import type { Secrets } from "../../common/secrets";
import { dnsClientAliases } from "../../migrations/aliases";
import { dnsVariablesIn } from "./dns-variables";
import { EarlyCertificate } from "./kinds/early-certificate/resource";
import type { WantedCertificate } from "./live/acme/inputs";
import { wildcardNames } from "./plan";
import { traefik, wildcardName } from "./render";
import { legoFolder, renderVariables, variablesFile } from "./render-acme";

export interface DnsChallengeArgs {
  /** A site with `web.dnsProvider`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** Must have passed `webArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  /** Must have passed `dnsVariableFaults`. */
  readonly secrets: Secrets;
}

/**
 * What the control planes need to get the wildcard certificate by DNS-01.
 *
 * Creates: lego and the DNS provider's variables on each; the EarlyCertificate.
 *
 * Delete removes the files.
 */
export class DnsChallenge extends pulumi.ComponentResource {
  static readonly type = "croft:web:DnsChallenge";
  readonly wanted: WantedCertificate;
  /** What everything depends on that would take away the web apps' present names. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: DnsChallengeArgs, opts: { readonly parent: pulumi.Resource }) {
    super(DnsChallenge.type, name, {}, opts);
    const { site, hosts, artifacts, secrets } = args;
    const controlPlanes = withRole(site, "control-plane").map((host) => hosts[host.name]!);
    const content = pulumi.secret(pulumi.all(dnsVariablesIn(secrets)).apply(renderVariables));
    const aliases = dnsClientAliases(name, opts.parent);
    const clients = controlPlanes.flatMap(({ host, access, ready }) => {
      const within = { parent: this, aliases, dependsOn: [...ready] };
      const { version, ...archive } = foundArtifact(artifacts, "lego", host.architecture);
      const downloads = [{ ...archive, path: legoFolder, mode: "0755", strip: 0 }];
      const file = { access, path: variablesFile, content, mode: "0600", sensitive: true };
      return [
        new Artifact(`${name}-${host.name}`, { access, set: "lego", version, downloads }, within),
        new File(`${name}-${host.name}`, file, within),
      ];
    });
    this.wanted = {
      members: controlPlanes.map(({ access }) => access),
      server: site.web!.acme!.server,
      secret: `${traefik}/${wildcardName}`,
      hostname: wildcardNames(site).join(","),
    };
    const early = new EarlyCertificate(name, this.wanted, { parent: this, dependsOn: clients });
    this.ready = [...clients, early];
    this.registerOutputs({});
  }
}
