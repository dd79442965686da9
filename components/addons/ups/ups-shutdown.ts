import * as pulumi from "@pulumi/pulumi";
import type { Host, Site } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";
import { Files } from "#provider/kinds/files/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Mesh } from "../../mesh/mesh";
import type { Secrets } from "../../common/secrets";
import { nutFolder, scripts, units } from "./places";
import { planUps, type UpsPlan } from "./plan";
import {
  type Login,
  primaryLogin,
  renderDriver,
  renderMonitor,
  renderServer,
  renderUsers,
  secondaryLogin,
} from "./render-nut";
import {
  cephScripts,
  cutScript,
  renderShutdown,
  renderWatch,
  renderWritingSocket,
  unitTexts,
  writingService,
} from "./render-scripts";
import { upsPasswordSetting } from "./schema";

export interface UpsShutdownArgs {
  /** A site with a `ups` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** Of a stack without `upsPasswordFaults`. */
  readonly secrets: Secrets;
}

const paths = {
  driver: `${nutFolder}/ups.conf`,
  server: `${nutFolder}/upsd.conf`,
  users: `${nutFolder}/upsd.users`,
  monitor: `${nutFolder}/upsmon.conf`,
};

/** NUT's daemons read some files after they have dropped root's privileges. */
const forNut = { owner: "root:nut", mode: "0640" };

/**
 * Shuts the site down in a long power outage, without the workstation. shutdown.sh has each host's
 * steps. Once begun, they run to their end even if mains power returns, and the UPS then cycles its
 * output to start the hosts. A contact-closure model ignores that command on mains power. No smart
 * plug is switched, and a `stopped` host starts with the others until the next run stops it.
 *
 * Creates, on each host that the UPS powers: the scripts; upsmon's configuration and service; the
 * socket that shows whether it still writes. On Ceph's administrators, the service that removes the
 * flags. On the UPS's host, NUT's users, driver and server. On one host, the watcher.
 *
 * Delete removes all of them, and keeps NUT's packages.
 */
export class UpsShutdown extends pulumi.ComponentResource {
  static readonly type = "croft:ups:UpsShutdown";

  constructor(name: string, args: UpsShutdownArgs, opts?: pulumi.ComponentResourceOptions) {
    super(UpsShutdown.type, name, {}, opts);
    const plan = planUps(args.site)!;
    for (const host of plan.hosts) this.onHost(`${name}-${host.name}`, args, plan, host);
    this.registerOutputs({});
  }

  private onHost(name: string, args: UpsShutdownArgs, plan: UpsPlan, host: Host): void {
    const { access, ready } = args.hosts[host.name]!;
    const after = (...dependsOn: pulumi.Resource[]) => ({ parent: this, dependsOn });
    const secret = pulumi.secret(args.secrets.get(upsPasswordSetting)!);
    const own = plan.own?.host === host.name ? plan.own : undefined;
    const holdsFlags = plan.flagHolders.includes(host.name);
    const watch = plan.watcher === host ? { [scripts.watch]: renderWatch(plan) } : undefined;

    const files = new Files(
      name,
      {
        access,
        set: "ups",
        files: {
          [scripts.shutdown]: renderShutdown(plan, host),
          ...writingService,
          ...watch,
          ...(holdsFlags && cephScripts),
          ...(own && {
            [paths.driver]: { ...forNut, content: renderDriver(own) },
            [paths.server]: { ...forNut, content: renderServer(host) },
            [scripts.cut]: { mode: "0755", content: cutScript },
          }),
        },
      },
      // The packages create the group, and the server listens on the mesh address.
      after(...ready, ...args.mesh.between([host.name])),
    );
    const secretFile = (part: "users" | "monitor", content: pulumi.Output<string>) =>
      new File(
        `${name}.${part}`,
        { access, path: paths[part], content, sensitive: true, ...forNut },
        after(files),
      );
    /** @param reads the texts of the files that it reads when it starts, by path */
    const daemon = (
      part: keyof typeof unitTexts,
      reads: Readonly<Record<string, pulumi.Input<string>>>,
      ...dependsOn: pulumi.Resource[]
    ) =>
      new Service(
        `${name}.${part}`,
        {
          access,
          unit: units[part],
          unitText: unitTexts[part],
          restartOn: pulumi.all(reads).apply(hashesOf),
          files: Object.fromEntries(Object.keys(reads).map((path) => [path, path])),
        },
        after(files, ...dependsOn),
      );

    const servers: Service[] = [];
    if (own !== undefined) {
      const users = secret.apply((text) => renderUsers([primaryLogin(text), secondaryLogin]));
      const driver = { [paths.driver]: renderDriver(own) };
      const reads = { ...driver, [paths.server]: renderServer(host), [paths.users]: users };
      servers.push(daemon("server", reads, secretFile("users", users), daemon("driver", driver)));
    }
    const socket = new Service(
      `${name}.writing`,
      { access, unit: units.writing, unitText: renderWritingSocket(host) },
      after(files),
    );
    const monitor = secret.apply((text) =>
      renderMonitor(plan.address, loginOf(args.site, host, text)),
    );
    const configuration = secretFile("monitor", monitor);
    const upsmon = daemon(
      "monitor",
      { [paths.monitor]: monitor },
      configuration,
      socket,
      ...servers,
    );
    if (watch) daemon("watch", watch, upsmon);
    if (holdsFlags)
      new Service(
        `${name}.recovery`,
        { access, unit: units.recovery, unitText: unitTexts.recovery, active: false },
        after(files),
      );
  }
}

function loginOf(site: Site, { name }: Host, secret: string): Login {
  const ups = site.ups!;
  if ("server" in ups) return { user: ups.user, password: secret, role: "secondary" };
  return ups.host === name ? primaryLogin(secret) : secondaryLogin;
}

function hashesOf(texts: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, sha256(text)]));
}
