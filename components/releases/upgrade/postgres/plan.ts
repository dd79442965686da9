import { isDeepStrictEqual } from "node:util";
import { command } from "#inventory/suggest";
import { fieldsOf } from "#components/kubernetes/live/api/fields";
import type { Values } from "../../render/values";
import { containersIn } from "../versions";
import { conversionGuide, dataMountOf, majorOf } from "./layout";

/** One version of a database. */
export interface Side {
  readonly image: string;
  readonly major: number;
  /**
   * Of its data in the volume. Undefined if it is unknown, or if the container does not look there.
   */
  readonly folder: string | undefined;
}

/** A container of PostgreSQL that runs all the time, and has a volume for its data. */
export interface Database extends Side {
  readonly container: string;
  readonly deployment: string;
  /** The values of its pod. */
  readonly pod: Values;
  /** The source of the pod's volume. */
  readonly volume: Values;
  readonly securityContext: Values;
}

export interface Conversion {
  readonly from: Side;
  readonly to: Database;
}

/** @param values of charts/programs */
export function databasesIn(values: Values): Database[] {
  return containersIn({ pods: values["pods"] }).flatMap(({ name, pod: deployment, fields }) => {
    const pod = fieldsOf(fieldsOf(values["pods"])[deployment]);
    const image = String(fields["image"]);
    const major = majorOf(image);
    const isInit =
      (pod["init"] as string[] | undefined)?.includes(name) && !fields["restartPolicy"];
    const mounts = (fields["volumeMounts"] ?? []) as { name: string; mountPath: string }[];
    const found = major && dataMountOf(major, fieldsOf(fields["environment"]), mounts);
    if (!major || !found || isInit) return [];
    const volume = fieldsOf(fieldsOf(pod["volumes"])[found.mount.name]);
    const securityContext = fieldsOf(fields["securityContext"]);
    return "emptyDir" in volume
      ? []
      : {
          container: name,
          deployment,
          pod,
          image,
          major,
          folder: found.folder,
          volume,
          securityContext,
        };
  });
}

export const updateAdvice = (release: string, { to }: Conversion) =>
  `undo the edit, and run \`${command("update", `${release}/${to.container} --to ${/:([^:@]+)(@|$)/.exec(to.image)![1]}`)}\`, which also gives the new version a folder of its own`;

export const unconvertedWarning = (subject: string, from: number, to: number) =>
  `${subject} goes from PostgreSQL ${from} to ${to}, which cannot open the present data, and Croft does not convert these; see ${conversionGuide}`;

/**
 * What a change of values means for a release's databases.
 * @param canRollBack whether it is backed up before its upgrades
 */
export function planConversions(release: string, olds: Values, news: Values, canRollBack: boolean) {
  const plan = {
    conversions: [] as (Conversion & { from: Database })[],
    warnings: [] as string[],
    refusals: [] as string[],
  };
  const [before, after] = [databasesIn(olds), databasesIn(news)];
  for (const { name, fields } of containersIn({ pods: news["pods"] })) {
    const to = after.find(({ container }) => container === name);
    const sharing = before.filter(
      ({ volume, folder }) => folder !== undefined && isDeepStrictEqual(volume, to?.volume),
    );
    const former = containersIn(olds).find((container) => container.name === name);
    // It may have been renamed.
    const from = sharing.find(
      ({ container }) =>
        container === name || !after.some((database) => database.container === container),
    );
    const [old, next] = [
      from?.major ?? majorOf(String(former?.fields["image"])),
      majorOf(String(fields["image"])),
    ];
    if (!old || !next || old === next || !fields["volumeMounts"]) continue;
    if (from && next < old && canRollBack)
      plan.refusals.push(
        `${name} would go back to PostgreSQL ${next}, and lack all that was written to ${old}; undo the edit, or run \`${command("rollback", release)}\``,
      );
    else if (!from || !to || next < old) plan.warnings.push(unconvertedWarning(name, old, next));
    else if (to.folder === undefined)
      plan.refusals.push(
        `PostgreSQL ${next} would not use the volume of ${name} at its present path; ${updateAdvice(release, { from, to })}`,
      );
    else {
      plan.conversions.push({ from, to });
      if (from.folder === to.folder)
        plan.warnings.push(
          `the upgrade of ${name} will be refused unless you have converted its data yourself; ${updateAdvice(release, { from, to })}`,
        );
    }
  }
  return plan;
}
