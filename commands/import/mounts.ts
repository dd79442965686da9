import { posix } from "node:path";
import { sharedFilesOf } from "../../components/data/shared-files";
import { claimName, isWithin } from "../../components/releases/containers/containers";
import type { ContainerConfig } from "../../components/releases/schema/container";
import { defaultMemoryLimit } from "../../components/releases/schema/resources";
import { type Site, withRole } from "../../inventory/site";
import type { Project } from "./compose/load";
import { isPath, isRelative, type Mount, sizeOf } from "./compose/service";
import { type OldPlace, settingsIn, staysInPlace, type Use, workerAt } from "./folders";
import { isDockerSocket, type Member } from "./members";
import { isSecretFileName, type Secrets } from "./secrets";

/** A volume whose data are on the old machine. */
export interface Copy {
  /**
   * The folder there, absolute or relative to the Compose file. Undefined for an anonymous volume.
   */
  readonly source: string | undefined;
  readonly program: string;
  readonly mountPath: string;
}

/** An entry of a service's `volumes`. */
export interface ComposeMount extends Copy {
  /** Its source as the Compose file has it. */
  readonly written: string | undefined;
}

export interface MountsArgs {
  readonly release: string;
  /** Prefix of the names of Docker's volumes. */
  readonly prefix: string;
  readonly project: Project;
  readonly site: Site;
  readonly old: OldPlace | undefined;
  readonly secrets: Secrets;
}

type MountConfig = {
  readonly [Field in "volumes" | "files" | "tmpfs" | "devices"]: NonNullable<
    ContainerConfig[Field]
  >;
};

/** Compose knows no sizes, and Croft enforces none. */
const size = "10Gi";
/** Size limit for a file that is inlined into the inventory. */
const maxCharacters = 32 * 1024;
const ofMachine =
  /^\/(lib\/modules|usr\/src|sys|dev|(var\/)?run\/(dbus|udev)|etc\/(localtime|machine-id|passwd|group)|opt\/vc)(\/|$)|^\/var\/log$/;
const likeFile =
  /\.(ya?ml|json|toml|conf|cnf|cfg|ini|xml|env|txt|sh|py|js|php|sql|db|sqlite3?|pem|crt|key|sock|log|html|properties)$|\/Caddyfile$/;
const tidy = (path: string) => posix.normalize(path).replace(/(?<=.)\/$/, "");

/** Converts the mounts of a Compose file's services. */
export class Mounts {
  /** One for each volume. */
  readonly copies: Copy[] = [];
  readonly all: ComposeMount[] = [];
  private readonly uses: readonly Use[];

  constructor(
    members: readonly Member[],
    private readonly args: MountsArgs,
  ) {
    this.uses = members.flatMap(({ name: program, service }) =>
      (service.volumes ?? []).flatMap((mount) => {
        const source = this.sourceOf(mount);
        const use = { program, target: tidy(mount.target), readOnly: mount.read_only ?? false };
        return source === undefined || source === "/" ? [] : [{ source, ...use }];
      }),
    );
  }

  /** To be called once for each member. */
  configOf(member: Member): MountConfig {
    const { service } = member;
    const config: MountConfig = {
      volumes: {},
      files: this.granted(member),
      tmpfs: {},
      devices: [],
    };
    if (service.shm_size) config.tmpfs["/dev/shm"] = service.shm_size;
    for (const entry of service.tmpfs ?? [])
      config.tmpfs[tidy(entry.split(":")[0]!)] =
        sizeOf(/size=([^,]+)/.exec(entry)?.[1]) ?? defaultMemoryLimit;
    for (const { target, source = target } of service.devices ?? [])
      addDevice(source, target, config, member);
    for (const mount of service.volumes ?? []) this.add(mount, config, member);
    return config;
  }

  private add(mount: Mount, config: MountConfig, member: Member): void {
    const { site, project } = this.args;
    const [source = "", target] = [this.sourceOf(mount), tidy(mount.target)];
    this.all.push({
      source: source || undefined,
      written: mount.source,
      program: member.name,
      mountPath: target,
    });
    const mode = mount.read_only ? { readOnly: true } : {};
    const without = (why: string, report = member.warn) =>
      report(`without ${mount.source ?? target}: ${why}`);
    const remote = project.file.volumes?.[mount.source ?? ""]?.driver_opts?.["type"] ?? "";
    // Any other path refers to the old machine, whatever the workstation has there.
    const here = source && isRelative(source) ? project.readPath(source) : undefined;
    if (!/^\/./.test(target)) without("its target in the container is not an absolute path");
    else if (mount.type === "tmpfs" || remote === "tmpfs" || source === "/dev/shm")
      config.tmpfs[target] = mount.tmpfs?.size ?? defaultMemoryLimit;
    else if (isDockerSocket(source))
      without("the site has no Docker, so features that need it will fail");
    else if (source === "/") without("name the folders that it needs, each as a `path`");
    else if (/^(nfs|cifs)/.test(remote))
      without("it is on another machine; give the site an `nfs` section, and write a `path` in it");
    else if (
      source === "/etc/timezone" ||
      (source === "/etc/localtime" && withRole(site, "worker").length > 1)
    )
      without("it differs from host to host; TZ in `environment` sets the time zone", member.note);
    else if (/^\/dev\/(?!null|u?random|log)/.test(source))
      addDevice(source, target, config, member);
    else if (ofMachine.test(source) || isShared(source, site))
      config.volumes[target] = { path: source, ...mode };
    else if (here ? !here.isFolder : likeFile.test(source))
      this.addFile(mount, here?.text, config, member);
    else if (!this.addSettings(source, target, config, member)) {
      const path = source ? this.pathOf(source, member) : undefined;
      if (path) config.volumes[target] = { path, ...mode };
      else {
        const copy = { source: source || undefined, program: member.name, mountPath: target };
        const name = this.claim(copy, member);
        config.volumes[target] =
          name || mount.read_only ? { size, ...(name && { name }), ...mode } : size;
      }
    }
  }

  /** @returns whether the folder has become `files` */
  private addSettings(
    source: string,
    target: string,
    { files }: MountConfig,
    member: Member,
  ): boolean {
    const settings = source ? settingsIn(source, this.uses, this.args.project.readPath) : undefined;
    if (settings === undefined) return false;
    const inner = this.uses.filter(
      (use) => use.program === member.name && use.target !== target && isWithin(use.target, target),
    );
    for (const [path, text] of settings) {
      const place = posix.join(target, path);
      if (inner.some((use) => isWithin(place, use.target))) continue;
      files[place] = this.hidden(posix.basename(path), text);
      if (text.startsWith("#!")) member.note(`${place} is no longer executable`);
    }
    member.note(
      `${source} is now in \`files\`, which are read-only and do not hide the image's own files in ${target}`,
    );
    return true;
  }

  /** The absolute path of a folder that has to stay where it is. */
  private pathOf(source: string, { note, warn }: Member): string | undefined {
    const { site, old } = this.args;
    if (!staysInPlace(source, this.uses, site, old)) return undefined;
    const path = old && isRelative(source) ? posix.join(old.folder, source) : source;
    if (!path.startsWith("/") || path.includes("${")) {
      warn(
        `${source} has become a separate volume, which nothing else fills or reads, because its full path is unknown; write it as a \`path\``,
      );
      return undefined;
    }
    if (!workerAt(old, site))
      note(`${path} stays a \`path\` and is not copied, so the worker must have this folder`);
    return path;
  }

  private addFile(
    mount: Mount,
    text: string | undefined,
    { files }: MountConfig,
    { note, warn }: Member,
  ): void {
    if (text === undefined || text.length > maxCharacters)
      return warn(
        `without the file ${mount.source}: it is not here, or is not a short text file; write it into \`files\`, or as a \`path\``,
      );
    files[tidy(mount.target)] = this.hidden(posix.basename(mount.target), text);
    if (!mount.read_only || text.startsWith("#!"))
      note(`${mount.target} is now read-only, and not executable`);
  }

  private hidden(name: string, text: string): string {
    const { secrets } = this.args;
    const isSecret = secrets.showIn(text) || (text !== "" && isSecretFileName(name));
    return isSecret ? secrets.take(name, text) : text;
  }

  /** @returns the volume's name, if several mounts share it */
  private claim(copy: Copy, { note }: Member): string | undefined {
    const { source } = copy;
    const first = this.copies.find((copy) => source && copy.source === source) ?? copy;
    if (first === copy) this.copies.push(copy);
    if (source === undefined) return undefined;
    const sources = this.uses.map((use) => use.source);
    const outer = sources.find((other) => other !== source && isWithin(source, other));
    if (outer)
      note(
        `${source} is now a volume of its own, and no part of ${outer}; to keep it there, write a \`path\` for both`,
      );
    // No two releases may have the same name for a volume.
    return sources.filter((candidate) => candidate === source).length > 1
      ? claimName(`${this.args.release}-${first.program}`, first.mountPath)
      : undefined;
  }

  private sourceOf({ source, type, volume }: Mount): string | undefined {
    if (!source) return undefined;
    if (type === "bind" || isPath(source)) return tidy(source);
    const { name, external, driver_opts: options } = this.args.project.file.volumes?.[source] ?? {};
    const usual =
      typeof external === "object"
        ? external.name
        : external
          ? source
          : `${this.args.prefix}_${source}`;
    const bound = options?.["o"]?.includes("bind") ? options["device"] : undefined;
    return tidy(
      `${bound ?? `/var/lib/docker/volumes/${name ?? usual}/_data`}/${volume?.subpath ?? ""}`,
    );
  }

  /** Its `secrets` and `configs`, as files. */
  private granted({ key, service, warn }: Member): Record<string, string> {
    const { project, secrets } = this.args;
    const files: Record<string, string> = {};
    for (const kind of ["secrets", "configs"] as const) {
      for (const { source, target = source } of service[kind] ?? []) {
        const { file, environment = "", content } = project.file[kind]?.[source] ?? {};
        const found = file ? project.readPath(file) : undefined;
        const text = content ?? (file ? found?.text : project.variablesFor(key).get(environment));
        if (text === undefined)
          warn(
            `without the content of ${file ?? source}: it ${found ? "cannot be read as text in UTF-8" : "is not here"}`,
          );
        if (kind === "secrets")
          files[posix.resolve("/run/secrets", target)] = secrets.take(source, text);
        else if (text !== undefined) files[posix.resolve("/", target)] = this.hidden(source, text);
      }
    }
    return files;
  }
}

/** Whether the path is on a filesystem that all workers share. */
export const isShared = (path: string, site: Site) =>
  sharedFilesOf(site).some(({ mountPoint }) => isWithin(path, mountPoint));

function addDevice(
  source: string,
  target: string,
  { devices }: MountConfig,
  { warn }: Member,
): void {
  if (!source.startsWith("/dev/"))
    return warn(`without the device ${source}: it is not a path below /dev`);
  devices.push(tidy(source));
  if (target.startsWith("/") && tidy(target) !== tidy(source))
    warn(`sees ${source} under this name, not as ${target}; correct its settings`);
}
