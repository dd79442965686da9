import { onHost } from "../../description";
import { keysOfPath } from "../../grpc/detailed-diff";
import type { InputFault, Kind, Session } from "../../kind";
import { shellScripts } from "../../shell-file";
import { rows } from "../../text";
import type { PackagesInputs } from "./resource";

const INSTALL_OPTIONS = "--no-install-recommends --allow-downgrades --allow-change-held-packages";

const script = shellScripts(__dirname, "kind.sh", { INSTALL_OPTIONS });
export const READ = script("read_packages");
const REMOVED = script("list_removed");
export const INSTALL = script("install_packages");

const TIMEOUT_SECONDS = 1200;

export const kind: Kind<PackagesInputs> = {
  type: "croft:host:Packages",
  onChange: { access: "silent", set: "replace", packages: "update", hold: "update" },

  check({ packages }) {
    const faults: InputFault[] = [];
    for (const [name, version] of Object.entries(packages)) {
      if (!/^[a-z0-9][a-z0-9+.-]+$/.test(name)) {
        faults.push({ property: "packages", reason: `"${name}" is not a Debian package name` });
      }
      if (!/^[A-Za-z0-9.+:~-]*$/.test(version)) {
        faults.push({
          property: `packages.${name}`,
          reason: `"${version}" is not a Debian version`,
        });
      }
    }
    return faults;
  },

  id: ({ access, set }) => `${access.host}:${set}`,

  describe({ op, inputs: { access, set, packages }, paths }) {
    const subject = onHost(access);
    if (op === "delete")
      return {
        subject,
        verb: "keep",
        object: `the packages of ${set}, which other software may need`,
      };
    const changed = paths.map(keysOfPath);
    if (changed.length === 0 || changed.some(([input]) => input !== "packages"))
      return {
        subject,
        verb: "install",
        object: `the packages ${Object.keys(packages).join(", ")}`,
      };
    return changed.map(([, name = ""]) => ({
      subject,
      verb: name in packages ? "install" : "stop managing",
      object: name,
      isComplete: true,
    }));
  },

  async read(reader, declared) {
    const names = Object.keys(declared.packages);
    if (names.length === 0) {
      return { inputs: { ...declared, hold: [] } };
    }
    const { stdout } = await reader.probe(declared.access, {
      text: READ,
      vars: { names: names.join("\n"), users: usersOf(names) },
    });
    const rows = stdout.split("\n").map((line) => line.split(" "));
    if (!rows.some(([name]) => name === "dpkg")) {
      return { inputs: { ...declared, packages: { ...declared.packages, [unreadable]: "" } } };
    }
    const held = rows.filter(([tag]) => tag === "hold").map(([, name]) => name ?? "");
    const installed = new Map(rows.map(([name = "", version = ""]) => [name, version]));
    const lost = rows.filter(([tag]) => tag === "lost");
    return {
      inputs: {
        ...declared,
        packages: livePackages(declared.packages, installed, (name) =>
          lost.filter(([, owner]) => owner === name).map((row) => row.slice(2).join(" ")),
        ),
        hold: held.sort(),
      },
      warnings: rows
        .filter(([tag]) => tag === "unfinished")
        .map(
          ([, name]) =>
            `${declared.access.host}: the package ${name} is not set up; "dpkg --configure -a" there tries again, and says why it fails`,
        ),
    };
  },

  /**
   * Croft does not remove undeclared packages, since whoever installed them may still need them.
   */
  async refuse(reader, declared, live) {
    const { access } = declared;
    const wanted = wantedOf(missingFrom(live, declared));
    if (wanted === "") return [];
    const { stdout, facts } = await reader.probe(access, { text: REMOVED, vars: { wanted } });
    const removed = rows(stdout);
    // No read would ever find such a name installed.
    const virtual = rows(facts["virtual"]).map((row) => {
      const [name, real] = row.split(" ");
      return `on ${access.host}, ${name} is a virtual package: write ${real} in \`packages\``;
    });
    if (removed.length === 0) return virtual;
    const advice = removed.includes("containerd.io")
      ? "stop Docker's containers and remove these packages yourself, in the order of " +
        "docs/start/migrating-from-compose.md, which keeps the data and lets you roll back"
      : "remove them yourself if nothing needs them any more";
    return [
      `${access.host} has ${removed.join(", ")}, which apt would remove to install what the host's roles need: ${advice}, ` +
        "or give the host other roles",
    ];
  },

  create: (session, inputs) => install(session, inputs, missingFrom(undefined, inputs), [], []),

  update(session, olds, news) {
    if (unreadable in olds.packages) return kind.create(session, news);
    const missing = missingFrom(olds, news);
    const left = Object.keys(olds.packages).filter((name) => !(name in news.packages));
    if (left.length > 0) session.progress(`keeping ${left.join(", ")}: other software may need it`);
    const torn = missing
      .map(([name]) => name)
      .filter((name) => olds.packages[name]?.startsWith(without));
    return install(session, news, missing, torn, olds.hold);
  },

  delete: () => Promise.resolve(),
};

/**
 * The user that a package creates for its service. A running service survives the user's deletion
 * but cannot start again.
 */
const users: Readonly<Record<string, string>> = { chrony: "_chrony", haproxy: "haproxy" };

const usersOf = (names: readonly string[]) =>
  names.flatMap((name) => (users[name] === undefined ? [] : `${name} ${users[name]}`)).join("\n");

/**
 * Prefix of what is shown instead of a package's version when files or the user of the package are
 * missing.
 */
const without = "[without ";

/** Installed packages and their versions; "" where any version will do. */
function livePackages(
  declared: PackagesInputs["packages"],
  installed: ReadonlyMap<string, string>,
  lostOf: (name: string) => readonly string[],
): Record<string, string> {
  const live = Object.entries(declared).flatMap(([name, version]) => {
    const found = installed.get(name);
    if (found === undefined) return [];
    const lost = lostOf(name);
    if (lost.length > 0) return [[name, `${without}${lost.join(", ")}]`] as const];
    return [[name, version === "" ? "" : found] as const];
  });
  return Object.fromEntries(live);
}

/** Shown beside the declared packages, whose state is unknown in that case. */
const unreadable = "[/var/lib/dpkg/status is damaged]";

type Missing = readonly (readonly [name: string, version: string])[];

/** @param live as last read; undefined if nothing is known */
function missingFrom(live: PackagesInputs | undefined, { packages }: PackagesInputs): Missing {
  return Object.entries(packages).filter(([name, version]) => live?.packages[name] !== version);
}

/** As arguments for apt. */
function wantedOf(missing: Missing): string {
  return missing.map(([name, version]) => (version === "" ? name : `${name}=${version}`)).join(" ");
}

async function install(
  session: Session,
  { access }: PackagesInputs,
  missing: Missing,
  torn: readonly string[],
  held: readonly string[],
): Promise<void> {
  const { facts } = await session.run(
    access,
    {
      text: INSTALL,
      vars: { wanted: wantedOf(missing), torn: torn.join(" "), held: held.join(" ") },
    },
    { timeoutSeconds: TIMEOUT_SECONDS },
  );
  const unfinished = rows(facts["unfinished"]).join(", ");
  if (unfinished === "") return;
  const output = rows(facts["output"]).join("; ");
  session.progress(`${access.host}: the set-up of ${unfinished} still fails: ${output}`, "warning");
}
