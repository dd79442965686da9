import { scryptSync } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { Host } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";
import { Files } from "#provider/kinds/files/resource";
import { Packages } from "#provider/kinds/packages/resource";
import { Service, startedWith } from "#provider/kinds/service/resource";
import { bracketed } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Dashboard } from "./dashboards";
import { PackageSource } from "./kinds/package-source/resource";
import { ports } from "../../common/metrics-ports";
import {
  grafanaPassword,
  grafanaRepository,
  renderGrafana,
  renderGrafanaUnit,
} from "./render-grafana";

export interface GrafanaArgs {
  readonly host: Host;
  readonly managed: ManagedHost;
  /** Besides those of every site. */
  readonly moreDashboards: readonly Dashboard[];
  /** Of the user "admin"; secret. */
  readonly password: pulumi.Output<string>;
}

/**
 * Grafana's own package on the monitoring host, with the site's dashboards.
 *
 * Creates: its package source; the package; the dashboards; the password's file; the service.
 *
 * Delete stops it, and keeps the package and whatever users have created in Grafana.
 * @see grafana.com, "Install Grafana on Debian or Ubuntu"
 */
export class Grafana extends pulumi.ComponentResource {
  static readonly type = "croft:monitoring:Grafana";
  /** For a browser at home, or in the mesh if the host faces the internet. */
  readonly url: string;

  constructor(name: string, args: GrafanaArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Grafana.type, name, {}, opts);
    const { host, managed, password } = args;
    const { access, ready } = managed;
    const source = new PackageSource(
      name,
      {
        access,
        name: "grafana",
        url: grafanaRepository,
        keys: `${grafanaRepository}/gpg-full.key`,
        fingerprint: "B53AE77BADB630A683046005963FA27710458545",
      },
      { parent: this, dependsOn: [...ready] },
    );
    const packages = new Packages(
      name,
      { access, set: "grafana", packages: { grafana: "" } },
      { parent: this, dependsOn: [source] },
    );
    // The package assigns everything in /etc/grafana to its group, and does so again on each
    // upgrade.
    const own = { owner: "root:grafana", mode: "0640" };
    const onPackage = { parent: this, dependsOn: [packages] };
    const texts = renderGrafana(host, args.moreDashboards);
    const files = Object.fromEntries(
      Object.entries(texts).map(([path, content]) => [path, { ...own, content }]),
    );
    const dashboards = new Files(name, { access, set: "grafana", files }, onPackage);
    const secret = new File(
      name,
      { access, path: grafanaPassword, content: password, sensitive: true, ...own },
      onPackage,
    );
    const started = startedWith(texts);
    new Service(
      name,
      {
        access,
        unit: "grafana-server.service",
        dropIns: { "10-croft.conf": renderGrafanaUnit() },
        files: started.files,
        restartOn: pulumi
          .unsecret(password)
          .apply((text) => ({ ...started.restartOn, password: shortHash(text) })),
      },
      { parent: this, dependsOn: [dashboards, secret] },
    );
    const address = host.facing === "internet" ? host.meshAddress : host.address;
    this.url = `http://${bracketed(address)}:${ports.grafana}/`;
    this.registerOutputs({ url: this.url });
  }
}

/**
 * Detects a changed password without revealing it. The hash is readable on the host, so it is
 * short: millions of passwords share it.
 */
function shortHash(password: string): string {
  return scryptSync(password, "grafana", 3).toString("hex");
}
