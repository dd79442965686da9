/** Where the containers of a rendered chart keep their files. */
import { posix } from "node:path";
import { type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import type { Released } from "../live/manifest";
import { at, containersOf, hookEventsOf, listAt, podSpecOf } from "./objects";
import type { ChartContainer, ChartMount } from "./rendering";

/** Whether its pods keep running, unlike those of a job or a hook. */
export const isLasting = (object: Released) =>
  /^(Deployment|StatefulSet|DaemonSet|Pod)$/.test(object.kind) && hookEventsOf(object) === "";

/** Whether it also replaces them. */
export const isController = (object: Released) => isLasting(object) && object.kind !== "Pod";

export function chartContainersOf(object: Released): ChartContainer[] {
  if (!isLasting(object) && object.kind !== "CronJob") return [];
  const host = fieldsOf(podSpecOf(object)["nodeSelector"])["kubernetes.io/hostname"];
  return containersOf(object).map((container) => {
    const pgdata = listAt(container, "env").findLast(({ name }) => name === "PGDATA")?.["value"];
    return {
      name: String(container["name"]),
      workload: object.metadata.name,
      image: String(container["image"]),
      ...(typeof host === "string" && { host }),
      ...(typeof pgdata === "string" && { pgdata }),
      mounts: listAt(container, "volumeMounts").flatMap((mount) => mountOf(object, mount) ?? []),
    };
  });
}

function mountOf(object: Released, mount: Fields): ChartMount | undefined {
  const { name, readOnly } = mount;
  const subPath = posix.resolve("/", String(mount["subPath"] ?? "")).slice(1);
  const common = {
    mountPath: posix.resolve("/", String(mount["mountPath"])),
    readOnly: readOnly === true,
  };
  const volume = listAt(podSpecOf(object), "volumes").find((other) => other["name"] === name);
  const isTemplate = listAt(object, "spec.volumeClaimTemplates").some(
    (template) => at(template, "metadata.name") === name,
  );
  // The first replica stands for all, so that their number may change.
  const claim = isTemplate
    ? `${String(name)}-${object.metadata.name}-0`
    : at(volume, "persistentVolumeClaim.claimName");
  if (typeof claim === "string") return { ...common, claim, ...(subPath && { subPath }) };
  const path = at(volume, "hostPath.path");
  const isSpecial = /Socket|Device/.test(String(at(volume, "hostPath.type")));
  // Each node has its own folder of a DaemonSet.
  if (typeof path !== "string" || isSpecial || object.kind === "DaemonSet") return undefined;
  return { ...common, path: posix.resolve("/", path, subPath) };
}
