import { setTimeout as pause } from "node:timers/promises";
import { backUpRelease } from "#commands/backup/command";
import { move } from "#commands/move/move";
import { checkVersions } from "#commands/move/engine";
import { restore } from "#commands/restore/restore";
import { rollback } from "#commands/rollback/rollback";
import { releasesScriptPath } from "#components/data/backups/live/places";
import type { BackupMode } from "#components/data/backups/schema";
import { planContainers } from "#components/releases/containers/containers";
import { beginUpgrade } from "#components/releases/upgrade/begin";
import { finishUpgrade } from "#components/releases/upgrade/finish";
import { versionsIn } from "#components/releases/upgrade/record";
import { planUpgrade } from "#components/releases/upgrade/plan";
import { imagesOf, sameVersions } from "#components/releases/upgrade/versions";
import { volumesDefaults } from "#components/data/volumes/schema";
import type { Site } from "#inventory/site";
import { nodes, smallSite } from "#test/support/site";
import type { SimulatedCluster } from "./simulated-cluster";
import { type Actor, SimulatedHost } from "./simulated-host";

export type Images = SimulatedCluster["images"];

/** What an inventory declares of the release. */
export interface Declaration {
  readonly images: Images;
  /** Of the volume `db`. */
  readonly isLocal: boolean;
}

const stack = "home";
/** The pause has tests of its own. */
const stopped = { db: "stopped" } as const;
const valuesOf = ({ db, migrate }: Images) => ({
  pods: { db: { replicas: 2, programs: { db: { image: db }, migrate: { image: migrate } } } },
});

/**
 * The real commands and the real steps of `pulumi up` on a SimulatedHost. Pulumi's engine and Helm
 * are simulated.
 */
export class SimulatedSite extends SimulatedHost {
  private stackLock: Actor | undefined;

  /** @param before the commands of the release's backup @param modes of its volumes */
  constructor(
    files: Readonly<Record<string, string>>,
    private readonly before: Record<string, string> = {},
    private readonly modes: (root: string) => Record<string, BackupMode> = () => ({}),
  ) {
    super(files);
    this.cluster.revisions.push({ values: valuesOf(this.cluster.images), status: "deployed" });
    this.install(this.inventory());
  }

  get installed(): Declaration {
    return { images: this.cluster.images, isLocal: Boolean(this.cluster.volumes["db"]) };
  }

  inventory({ images, isLocal } = this.installed): Site {
    const { root, before } = this;
    const volumes = {
      "/db": { size: "1Gi", name: "db", ...(isLocal && { local: true }) },
      "/files": { size: "1Gi", name: "files" },
      ...(`${root}/films` in this.modes(root) && { "/films": { path: `${root}/films` } }),
    };
    const programs = planContainers({
      db: { image: images.db, host: "node1", volumes },
      migrate: { image: images.migrate, runBefore: "db" },
    });
    return smallSite({
      hosts: nodes("node1"),
      volumes: volumesDefaults,
      nfs: { host: "node1", directory: root, mountPoint: root },
      releases: [{ name: "page", namespace: "web", values: {}, pages: [], programs }],
      backups: {
        to: { host: "node1", folder: root },
        folders: ["/etc"],
        keep: { daily: 1, weekly: 0, monthly: 0 },
        releases: [{ name: "page", before, volumes: { ...stopped, ...this.modes(root) } }],
      },
    });
  }

  context(actor: Actor, declared = this.installed) {
    return { site: this.inventory(declared), session: actor, say: actor.progress, env: {} };
  }

  backUp(actor = this.actor("backup")) {
    return backUpRelease("page", this.context(actor));
  }

  /** The unit that a backup starts before its stop. */
  resume(actor = this.actor("resume")) {
    return actor.sh(`sh ${releasesScriptPath} --resume`);
  }

  restore(actor = this.actor("restore"), more: object = {}) {
    return restore(
      { cluster: false, stack, release: "page", yes: true, ...more },
      this.context(actor),
    );
  }

  rollBack(actor = this.actor("rollback"), more: object = {}) {
    let declared = this.installed;
    return rollback({ stack, release: "page", yes: true, ...more }, this.context(actor), {
      declared: () => declared.images,
      prepare: async (_, images) => () => (
        (declared = { ...declared, images: images as Images }),
        []
      ),
      requireUnlocked: () => this.withStackLock(actor, async () => undefined),
      apply: () => this.up(declared, actor, true),
      applyRoutes: () => this.step(actor, "routes"),
    });
  }

  move(declared: Declaration, actor = this.actor("move")) {
    const context = this.context(actor, declared);
    return move({ stack, yes: true }, context, {
      check: (release) => {
        const values = valuesOf(declared.images);
        return checkVersions(release, { values, versions: imagesOf(values) }, context);
      },
      preview: async () => "",
      requireUnlocked: () => this.withStackLock(actor, async () => undefined),
      apply: () => this.up(declared, actor, true),
    });
  }

  upgrade(images: Partial<Images>, actor = this.actor("upgrade")) {
    return this.up(
      { ...this.installed, images: { ...this.cluster.images, ...images } },
      actor,
      false,
    );
  }

  /** ReleaseObjects, Helm and ReleaseCheck. */
  private up(declared: Declaration, actor: Actor, inherits: boolean): Promise<void> {
    const { cluster } = this;
    const site = this.inventory(declared);
    const inputs = {
      ...{
        release: "page",
        namespace: "web",
        secrets: [],
        versions: declared.images,
        values: valuesOf(declared.images),
      },
      upgrade: planUpgrade(site, "page", stack, site.hosts[0]),
    };
    const inherited = inherits ? cluster.lease!.spec.holderIdentity : undefined;
    const read = async () => {
      if (!inherits) await this.step(actor, "guard");
      return cluster.stored();
    };
    const repair = async () => {
      const found = cluster.stored();
      await this.step(actor, "repair");
      const pending = found.info.status === "pending-upgrade" && cluster.revisions.pop();
      const isReplaced = [found, cluster.stored()].some(
        (revision) => !sameVersions(versionsIn(revision), declared.images),
      );
      if (!isReplaced && cluster.stored().info.status === "deployed") cluster.scale(2);
      if (pending) cluster.revisions.push({ ...pending, status: "failed" });
      return cluster.stored();
    };
    return this.withStackLock(actor, async () => {
      await beginUpgrade(actor, inputs, { read, repair }, inherited);
      const newest = cluster.stored();
      const isCurrent =
        sameVersions(versionsIn(newest), declared.images) && newest.info.status === "deployed";
      if (inherits || !isCurrent || cluster.replicas === 0)
        await this.helm(declared, actor, inherits);
      await finishUpgrade(actor, inputs, inherited);
    });
  }

  private async helm(
    { images, isLocal }: Declaration,
    actor: Actor,
    inherits: boolean,
  ): Promise<void> {
    const { cluster } = this;
    const revision = { values: valuesOf(images), status: "pending-upgrade" };
    await this.step(actor, "helm-record");
    cluster.revisions.push(revision);
    await this.step(actor, "helm-apply");
    cluster.scale(0);
    cluster.images = images;
    cluster.volumes["db"] = isLocal ? "node1" : null;
    cluster.scale(2);
    await this.step(actor, "helm-wait");
    revision.status = cluster.isReady() ? "deployed" : "failed";
    if (revision.status === "deployed") return;
    // The error hook frees the Lease, and the provider's process ends.
    if (!inherits) {
      cluster.lease = undefined;
      actor.kill();
    }
    throw new Error("Helm has timed out");
  }

  /** Lets the test intervene, as in a command on the host. */
  private async step(actor: Actor, name: string): Promise<void> {
    if (!actor.signal.aborted) await this.intercept({ actor, line: ["pulumi", name], folder: "" });
    actor.signal.throwIfAborted();
  }

  private async withStackLock(actor: Actor, work: () => Promise<void>): Promise<void> {
    while (this.stackLock) await pause(50);
    this.stackLock = actor;
    await work().finally(() => (this.stackLock = undefined));
  }
}
