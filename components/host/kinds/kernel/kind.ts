import { onHost } from "#provider/description";
import type { InputFault, Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows, wordAndRest } from "#provider/text";
import type { KernelInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const READ = script("read_kernel");
export const WITHOUT_VXLAN = script("check_vxlan");
const APPLY = script("apply_kernel");
const REMOVE = script("remove_settings");

export const kind: Kind<KernelInputs> = {
  type: "croft:host:Kernel",
  onChange: {
    access: "silent",
    set: "replace",
    modules: "update",
    parameters: "update",
    rights: "update",
    masked: "update",
  },

  check({ set, modules, parameters }) {
    const faults: InputFault[] = [];
    if (!/^[\w-]+$/.test(set)) {
      faults.push({ property: "set", reason: `"${set}" is not a file name` });
    }
    for (const module of modules.filter((name) => !/^\w+$/.test(name))) {
      faults.push({ property: "modules", reason: `"${module}" is not a kernel module` });
    }
    for (const [name, value] of Object.entries(parameters)) {
      if (!/^[\w./-]+$/.test(name) || /[\n=]/.test(value)) {
        const reason = `"${name} = ${value}" is not a kernel parameter`;
        faults.push({ property: "parameters", reason });
      }
    }
    return faults;
  },

  id: ({ access, set }) => `${access.host}:${set}`,

  describe({ op, inputs: { access, set } }) {
    const subject = onHost(access);
    if (op === "delete")
      return {
        subject,
        verb: "remove",
        object: `${set}.conf, whose values stay until the next boot`,
      };
    return { subject, verb: "load", object: `the kernel modules and set the parameters of ${set}` };
  },

  async read(reader, stated) {
    // The state of an interrupted run has what its read found, notes included.
    const modules = stated.modules.map((module) => module.replace(/ .*/, ""));
    const names = Object.keys(stated.parameters);
    const vars = {
      set: stated.set,
      modules: modules.join("\n"),
      parameters: names.join("\n"),
      units: unitsOf(stated),
    };
    const { facts } = await reader.probe(stated.access, { text: READ, vars });
    const files = [facts["modules"], facts["parameters"]];
    if (files.every((file) => file === undefined)) return undefined;
    return {
      inputs: {
        ...stated,
        modules: liveModules(modules, facts["unloaded"], facts["modules"]),
        parameters: liveParameters(names, facts["live"], facts["parameters"]),
        rights: Object.fromEntries(rows(facts["rights"]).map(wordAndRest)),
        masked: rows(facts["masked"]),
      },
    };
  },

  refuse: missingModules,

  create: (session, inputs) => apply(session, inputs),
  update: (session, _olds, news) => apply(session, news),

  async delete(session, { access, set }) {
    await session.run(access, { text: REMOVE, vars: { set } });
  },
};

/** One per line, sorted, so that the order in the program does not matter. */
function renderParameters(parameters: KernelInputs["parameters"]): string {
  const lines = Object.entries(parameters).map(([name, value]) => `${name} = ${value}\n`);
  return lines.sort().join("");
}

/** The units that apply a set at boot. */
function unitsOf({ modules, parameters }: Pick<KernelInputs, "modules" | "parameters">): string {
  return [
    ...(modules.length > 0 ? ["systemd-modules-load.service"] : []),
    ...(Object.keys(parameters).length > 0 ? ["systemd-sysctl.service"] : []),
  ].join(" ");
}

/** Where containers are bridged, flannel carries their packets to the other nodes in VXLAN. */
async function missingModules(
  reader: Reader,
  { access, modules }: KernelInputs,
): Promise<string[]> {
  if (!modules.includes("br_netfilter")) return [];
  const { facts } = await reader.probe(access, { text: WITHOUT_VXLAN });
  const release = facts["without_vxlan"];
  if (release === undefined) return [];
  return [
    `${access.host}'s kernel ${release} has no module vxlan, which the pod network needs: Ubuntu has it for the ` +
      "Raspberry Pi in the package linux-modules-extra-raspi; install that, and reboot",
  ];
}

async function apply(session: Session, inputs: KernelInputs): Promise<void> {
  const { access, set, modules, parameters } = inputs;
  const listed = modules.map((name) => `${name}\n`).join("");
  const vars = { set, listed, modules: modules.join("\n"), units: unitsOf(inputs) };
  const options = { stdin: renderParameters(parameters), plainStdin: true };
  await session.run(access, { text: APPLY, vars }, options);
}

/**
 * Declared modules that are loaded now or at the next boot. A note marks a module for which only
 * one of these is true, and one that is in the file without being declared.
 */
export function liveModules(
  declared: readonly string[],
  unloaded = "",
  file = "",
): KernelInputs["modules"] {
  const lines = (text: string) => text.split("\n").filter((line) => /^[^#;]/.test(line));
  const missing = lines(unloaded);
  const atBoot = lines(file).map((name) => name.replaceAll("-", "_"));
  const known = declared.flatMap((name) => {
    if (missing.includes(name)) return atBoot.includes(name) ? [`${name} (not loaded)`] : [];
    return [atBoot.includes(name) ? name : `${name} (until the next boot)`];
  });
  const foreign = atBoot.filter((name) => !declared.includes(name));
  return [...known, ...foreign.map((name) => `${name} (only in the file)`)];
}

/**
 * Live values, with a note where the file sets a different value at the next boot. Undeclared
 * parameters in the file are shown as well. Other files are not checked: this one sorts last, and
 * any effect that they had at boot shows in the live values.
 */
export function liveParameters(
  names: readonly string[],
  live = "",
  file = "",
): KernelInputs["parameters"] {
  const running = assignments(live);
  const atBoot = assignments(file);
  const parameters: Record<string, string> = {};
  for (const name of new Set([...names, ...atBoot.keys()])) {
    const [now, next] = [running.get(name), atBoot.get(name)];
    if (!names.includes(name)) {
      parameters[name] = `${next} (only in the file)`;
    } else if (now === undefined) {
      continue;
    } else {
      parameters[name] = now === next ? now : `${now} (${next ?? "unset"} from the next boot)`;
    }
  }
  return parameters;
}

function assignments(text: string): Map<string, string> {
  const pairs = new Map<string, string>();
  for (const line of text.split("\n")) {
    const at = line.indexOf("=");
    if (at > 0 && !/^\s*[#;]/.test(line)) {
      pairs.set(line.slice(0, at).trim(), plainValue(line.slice(at + 1)));
    }
  }
  return pairs;
}

/** The kernel separates several numbers with tabs, files separate them with spaces. */
function plainValue(value: string): string {
  return value.trim().replace(/\s+/g, " ");
}
