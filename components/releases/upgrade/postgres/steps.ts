import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import type { SshApi } from "#components/kubernetes/live/api/ssh";
import type { Session } from "#provider/kind";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import type { Operation } from "#components/data/lifecycle/operation";
import type { Named } from "#components/data/lifecycle/steps";
import { folderConstants } from "#components/data/volumes/live/folders";
import { lastDeployed } from "../../live/record";
import type { Declared } from "../inspect";
import { type Progress, versionsIn } from "../record";
import { sameVersions, type Versions } from "../versions";
import { type Conversion, type Database, databasesIn, planConversions, updateAdvice } from "./plan";
import { convertScript, hostScript, linesOf, removeConversions, runTask, type Task } from "./pod";

type Planned = Conversion & { readonly from: Database };
type Report = Session["progress"];

/** Those that an upgrade still needs. @param from the versions that the data belong to */
export async function conversionsOf(
  api: KubernetesApi,
  { release, namespace, values }: Declared,
  newest: StoredRelease,
  from: Versions,
  { images }: Progress,
): Promise<Planned[]> {
  if (databasesIn(values).length === 0) return [];
  const former = sameVersions(versionsIn(newest), from)
    ? newest
    : await lastDeployed(api, namespace, release);
  const running = images.split(" ");
  // Helm may have started the new version in a revision that it has not finished.
  return planConversions(release, former?.config ?? {}, values, false).conversions.filter(
    (conversion) =>
      running.includes(conversion.from.image) || !running.includes(conversion.to.image),
  );
}

/** For the upgrade's record. */
export const keyOf = (conversions: readonly Conversion[]) =>
  conversions.map(({ to }) => `${to.container} ${to.image} ${to.folder}`).join(", ");

/** What the lines "fact NAME VALUE" of convert.sh say. */
export const factsIn = (output: string): Record<string, string> =>
  Object.fromEntries(
    linesOf("fact", output).map((line) => line.split(/ (.*)/, 2) as [string, string]),
  );

/** Runs a check or a conversion, and reports its notes. @throws Error that names the container */
export async function perform(
  cluster: SshApi,
  named: Named,
  task: Task,
  report: Report,
): Promise<string> {
  const subject = `${named.release}/${task.database.container}`;
  const output = await runTask(cluster, named, task, (step) => report(`${subject}: ${step}`)).catch(
    ({ message }: Error) => {
      throw new Error(`the data of ${subject} cannot be converted: ${message}`);
    },
  );
  for (const note of linesOf("note", output)) report(`${subject}: ${note}`, "warning");
  return output;
}

/**
 * Checks a conversion without stopping anything.
 * @param server the running database, which is asked for its extensions and its size
 * @returns its task; undefined if there is nothing to convert @throws Error with what is in the way
 */
export async function checkConversion(
  cluster: SshApi,
  named: Named,
  { from, to }: Conversion,
  {
    namespace,
    deployment,
    container,
  }: Pick<Database, "deployment" | "container"> & { namespace: string },
  report: Report,
): Promise<Task | undefined> {
  report(
    `${named.release}/${to.container}: checking that PostgreSQL ${to.major} can take its data`,
  );
  await removeConversions(cluster, named);
  const { code, stdout, stderr } = await cluster.session.probe(cluster.access, {
    text: hostScript("ask_server"),
    vars: { namespace, deployment, container, question: convertScript("describe_server") },
  });
  const vars = {
    ...factsIn(stdout),
    silence: code === 0 ? "" : stderr.trim().split("\n")[0] || `exit code ${code}`,
    old_major: String(from.major),
    old_folder: from.folder ?? "?",
    new_major: String(to.major),
    new_folder: to.folder!,
    reserved: String(folderConstants.RESERVED_MEBIBYTES),
    update_advice: updateAdvice(named.release, { from, to }),
  };
  const check = { database: to, vars, images: { check_conversion: to.image } };
  const owner = factsIn(await perform(cluster, named, check, report))
    ["owner"]?.split(" ")
    .map(Number);
  if (owner === undefined) return undefined;
  await perform(cluster, named, { ...check, owner, images: { try_server: to.image } }, report);
  const images = { serve_old: from.image, convert_data: to.image };
  return { ...check, owner, images, isExclusive: true };
}

/** @returns the tasks of those that have something to convert */
export async function requireConvertible(
  cluster: SshApi,
  named: Named,
  planned: readonly Planned[],
): Promise<Task[]> {
  const tasks: Task[] = [];
  for (const conversion of planned) {
    const task = await checkConversion(
      cluster,
      named,
      conversion,
      { ...conversion.from, namespace: named.namespace },
      cluster.session.progress,
    );
    if (task !== undefined) tasks.push(task);
  }
  return tasks;
}

/**
 * Leaves the release stopped, or starts its old version after a failure.
 * @param isStopped whether its backup has stopped it
 */
export async function convertStopped(
  operation: Operation,
  cluster: SshApi,
  named: Named,
  tasks: readonly Task[],
  isStopped: boolean,
): Promise<void> {
  try {
    if (!isStopped) await operation.step("stop", { volumes: [] });
    for (const task of tasks) await perform(cluster, named, task, cluster.session.progress);
  } catch (error) {
    await operation.step("start", { reasons: ["upgrade", "command"] });
    throw error;
  }
}
