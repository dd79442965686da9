import { type DataVolumes, storedMounts } from "../../../components/releases/data/changes";
import { chartVersionKey, type Versions } from "../../../components/releases/upgrade/versions";
import { parseImage } from "../../../inventory/image-reference";
import { keysOfPath, sameValue, topLevel } from "../../../provider/grpc/detailed-diff";
import { UNKNOWN } from "../../../provider/grpc/sentinels";
import type { AnyKind } from "../../../provider/kinds/registry";
import { actionOf } from "../../../provider/kinds/service/kind";
import type { Step } from "./events";
import { describeEdits, valueIn } from "./fields";

export type Kinds = ReadonlyMap<string, AnyKind>;

/** Something that a step does. */
export interface Action {
  /** It begins with a verb: "restart croft-dns.service". */
  readonly text: string;
  /** @default absent: it belongs where its step does */
  readonly release?: string;
  /** It accompanies others, and is shown only if its release or host has no other. @default false */
  readonly isMinor?: boolean;
}

const verbOf = ({ op, isRetained }: Step) =>
  op === "delete" && isRetained ? "stop managing" : op === "create" ? "add" : op;

/** The kind's own sentence, or else the resource's type and name. */
function describe(step: Step, kinds: Kinds): string {
  const { op, type, name, inputs } = step;
  const kind = step.isRetained && op === "delete" ? undefined : kinds.get(type);
  const sentence = (verb: "create" | "update" | "delete", of = inputs) => {
    try {
      return kind?.sentence(verb, of).replaceAll(UNKNOWN, "[unknown]");
    } catch {
      // An input is secret, or unknown before the run.
      return undefined;
    }
  };
  const parts =
    op === "create" || op === "update" || op === "delete"
      ? [sentence(op)]
      : [sentence("delete", step.live), sentence("create")];
  const own = valueIn(inputs, ["metadata", "name"]);
  return parts.includes(undefined)
    ? `${verbOf(step)} ${type.split(":").at(-1)} ${typeof own === "string" ? own : name}`
    : parts.join(", and ");
}

function describeVersions(versions: Versions): string {
  if (chartVersionKey in versions) return `chart ${versions[chartVersionKey]}`;
  const containers = Object.entries(versions).map(([name, image]) => {
    const { repository = image, tag = "" } = parseImage(image) ?? {};
    return `${name} (${repository.split("/").at(-1)}:${tag})`;
  });
  return containers.join(", ") || "its secrets";
}

/** One resource tracks the volumes of all releases. It changes no data. */
function volumeActions({ op, live, inputs }: Step): Action[] {
  const mountsIn = (volumes: unknown = {}) =>
    storedMounts(volumes as DataVolumes)
      .filter(({ source }) => !("claim" in source && source.claim.endsWith("*")))
      .map(({ release, mountPath, source }) => ({
        release,
        text:
          "path" in source
            ? `the folder ${source.path}`
            : `the volume ${mountPath}${source.host ? ` on ${source.host}` : ""}`,
      }));
  const [olds, news] = [
    mountsIn(live["volumes"]),
    mountsIn(op === "delete" ? {} : inputs["volumes"]),
  ];
  const only = (verb: string, some: Action[], others: Action[]) =>
    some
      .filter((one) => !others.some((other) => sameValue(one, other)))
      .map((one) => ({ ...one, text: `${verb} ${one.text}` }));
  return [...only("mount", news, olds), ...only("unmount", olds, news)];
}

const erasures = (claims: readonly string[], gone: readonly string[] = []): Action[] =>
  claims.filter((one) => !gone.includes(one)).map((one) => ({ text: `ERASE the data of ${one}` }));

const scriptsFolder = "/usr/local/lib/croft/";

/** For an input with files or packages by name. @param verb for an entry that is declared */
function entryActions({ paths, inputs }: Step, verb: string): Action[] {
  return paths.map((path) => {
    const keys = keysOfPath(path).slice(0, 2);
    const name = keys.at(-1)!;
    if (name.startsWith(scriptsFolder)) return { text: `update Croft's files in ${scriptsFolder}` };
    // Packages stay installed.
    const removal = keys[0] === "files" ? "remove" : "stop managing";
    return { text: `${valueIn(inputs, keys) === undefined ? removal : verb} ${name}` };
  });
}

function serviceAction({ paths, inputs, live }: Step): string {
  const action = actionOf(paths.map(topLevel));
  if (!inputs["active"]) return "stop";
  if (!live["active"]) return "start";
  return action === "keep" ? "update" : action;
}

function describeRoutes({ inputs }: Step): string {
  const rules = valueIn(inputs, ["spec", "rules"]);
  const hosts = Array.isArray(rules)
    ? (rules as { host?: string }[]).flatMap(({ host }) => host ?? [])
    : [];
  return hosts.map((host) => `https://${host}`).join(", ");
}

/** What a step does, in the inventory's terms. It is never empty. */
export function actionsOf(step: Step, kinds: Kinds): Action[] {
  const { op, type, urn, name, inputs, paths } = step;
  const [verb, plain] = [verbOf(step), describe(step, kinds)];
  const detailed = plain + describeEdits(step);
  const minor = { text: plain, isMinor: true };
  const say = (text: string) => [{ text }];
  const isOfWeb = urn.includes("$croft:web:Web$");
  const isUpdate = op === "update";
  const restartsPods = paths.some((path) => path.startsWith("spec.template"));
  if (type.startsWith("pulumi:providers:")) return [{ text: detailed, isMinor: op !== "replace" }];
  if (isOfWeb && name === "web.start" && isUpdate && restartsPods)
    return say("restart the start page");
  if (
    isOfWeb &&
    name.startsWith("web-") &&
    (type.startsWith("tls:") || inputs["type"] === "kubernetes.io/tls")
  )
    return say(`${isUpdate ? "replace" : verb} a certificate`);
  if (type.startsWith("tls:") && op === "create") return say("generate keys and certificates");
  switch (type) {
    case "croft:releases:ReleaseObjects":
      if (op === "create")
        return say(`install ${describeVersions(inputs["versions"] as Versions)}`);
      return step.drifted.length > 0 ? say("restore its objects") : [minor];
    case "kubernetes:helm.sh/v3:Release":
      if (op === "delete") return say(`uninstall ${String(inputs["name"])}`);
      // Its ReleaseObjects announce the rest.
      return [{ text: detailed, isMinor: op !== "replace" && urn.includes("$croft:releases:") }];
    case "croft:releases:ReleaseData":
      return [...volumeActions(step), minor];
    case "croft:releases:ReleaseCheck":
    case "croft:releases:ChartSecrets":
      return [{ text: plain, isMinor: !isUpdate || step.drifted.length === 0 }];
    case "croft:releases:ChartVolumes":
    case "croft:releases:ReleaseCrds":
    case "croft:host:File":
      return say(plain);
    case "croft:volumes:LocalVolumes":
      return [
        ...say(plain),
        ...(op === "delete"
          ? []
          : erasures(inputs["erased"] as string[], step.live["erased"] as string[] | undefined)),
      ];
    case "kubernetes:batch/v1:Job":
      return urn.includes("$croft:volumes:") && op !== "delete"
        ? erasures(["the claims in `volumes.erase`"])
        : say(detailed);
    case "croft:host:Files":
      return isUpdate && paths.length > 0 ? entryActions(step, "write") : say(plain);
    case "croft:host:Packages":
      return isUpdate && paths.length > 0 && paths.every((path) => topLevel(path) === "packages")
        ? entryActions(step, "install")
        : say(detailed);
    case "croft:host:Service":
      return say(isUpdate ? `${serviceAction(step)} ${String(inputs["unit"])}` : plain);
    case "croft:kubernetes:Addon":
      return say(name.startsWith("policies-") ? `${verb} network policies` : detailed);
    case "croft:kubernetes:ControlPlane":
    case "croft:kubernetes:Worker":
      return say(isUpdate ? `${detailed}, which may restart its Kubernetes components` : detailed);
    case "kubernetes:networking.k8s.io/v1:Ingress":
      return say(describeRoutes(step) ? `${verb} the route ${describeRoutes(step)}` : detailed);
    default:
      return say(restartsPods && isUpdate ? `${detailed}, which restarts its pods` : detailed);
  }
}
