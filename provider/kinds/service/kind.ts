import { type Change, onHost } from "../../description";
import { STAMP } from "../../files/read";
import { sameValue, topLevel } from "../../grpc/detailed-diff";
import type { InputFault, Kind, Session } from "../../kind";
import { shellScripts } from "../../shell-file";
import { liveService } from "./live";
import { recordOf } from "./record";
import type { ServiceInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", { STAMP });
const READ = script("read_service");
export const APPLY = script("apply_service");
const REMOVE = script("remove_service");

type Action = "restart" | "reload" | "keep";

export const kind: Kind<ServiceInputs> = {
  type: "croft:host:Service",
  optional: ["deferrable"],
  survivesRenaming: true,
  onChange: {
    access: "silent",
    deferrable: "silent",
    unit: "replace",
    unitText: "update",
    dropIns: "update",
    enablement: "update",
    active: "update",
    restartOn: "update",
    reloadOn: "update",
    files: "silent",
    programs: "silent",
  },

  check({ unit, unitText, dropIns, enablement, active }) {
    const faults: InputFault[] = [];
    if (
      !/^[\w@:.\\-]+\.(service|socket|timer|mount|automount|target|path|swap|slice)$/.test(unit)
    ) {
      faults.push({ property: "unit", reason: `"${unit}" is not a full unit name` });
    }
    for (const name of Object.keys(dropIns).filter((name) => !/^[\w.-]+\.conf$/.test(name))) {
      faults.push({ property: "dropIns", reason: `"${name}" is not a file name ending in .conf` });
    }
    if (enablement === "masked" && (active || unitText !== "")) {
      const reason = "a masked unit can neither run nor have its own text";
      faults.push({ property: "enablement", reason });
    }
    return faults;
  },

  id: ({ access, unit }) => `${access.host}:${unit}`,

  describe: (change) => ({
    subject: onHost(change.inputs.access),
    verb: verbOf(change),
    object: change.inputs.unit,
    isComplete: true,
  }),

  driftLabel: ({ unit }, keys) => [unit, ...keys].join(" "),

  async read(reader, declared) {
    const { access, unit, files, programs } = declared;
    const vars = { unit, files: linesOf(files), programs: linesOf(programs) };
    const answer = await reader.probe(access, { text: READ, vars });
    const live = liveService(answer, declared);
    return live && { inputs: live };
  },

  async create(session, inputs) {
    const found = await kind.read(session, inputs);
    // Done already by a run that was killed before the engine recorded it: a restart would only
    // disrupt the service.
    if (found !== undefined && sameValue(found.inputs, inputs)) {
      return;
    }
    // A package may have started it before its configuration was there.
    await apply(session, found?.inputs ?? inputs, inputs, "restart");
  },

  update: (session, olds, news, changed) => apply(session, olds, news, actionOf(changed)),

  async delete(session, { access, unit, unitText, dropIns, enablement }) {
    const vars = {
      unit,
      enablement,
      drop_ins: Object.keys(dropIns).join("\n"),
      own_text: unitText === "" ? "no" : "yes",
    };
    await session.run(access, { text: REMOVE, vars });
  },
};

/** What an update of these inputs does to a running service. */
function actionOf(changed: readonly string[]): Action {
  // `active` is here because systemd reports a stopped or frozen process as active: a start would
  // do nothing.
  const restarting: (keyof ServiceInputs)[] = ["unitText", "dropIns", "restartOn", "active"];
  if (restarting.some((name) => changed.includes(name))) return "restart";
  return changed.includes("reloadOn") ? "reload" : "keep";
}

async function apply(
  session: Session,
  live: ServiceInputs,
  wanted: ServiceInputs,
  action: Action,
): Promise<void> {
  const { access, unit, unitText, dropIns, enablement, active } = wanted;
  const lines = Object.entries(dropIns).map(([name, text]) => `${name} ${base64(text)}`);
  const stale = Object.keys(live.dropIns).filter((name) => !(name in dropIns));
  const vars = {
    unit,
    text: unitText === "" ? "-" : base64(unitText),
    drop_ins: lines.join("\n"),
    stale: stale.join("\n"),
    enablement,
    active: active ? "yes" : "no",
    action,
    written: JSON.stringify(recordOf(wanted)),
  };
  await session.run(access, { text: APPLY, vars });
}

/** "KEY PATH" per line. */
function linesOf(paths: Readonly<Record<string, string>>): string {
  return Object.entries(paths)
    .map((entry) => entry.join(" "))
    .join("\n");
}

function base64(text: string): string {
  return Buffer.from(text, "utf8").toString("base64");
}

function verbOf({ op, inputs, live, paths }: Change<ServiceInputs>): string {
  if (op === "delete") return "remove";
  if (!inputs.active) return "stop";
  if (op === "create" || !live?.active) return "start";
  const action = actionOf(paths.map(topLevel));
  return action === "keep" ? "update" : action;
}
