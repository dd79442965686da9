import type { Reader, Script, Session } from "#provider/kind";
import { shellFile, shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { answering } from "./commands";
import { diskPool } from "./disk-names";
import { readCluster, type Members } from "./read-cluster";

export interface ImageFacts {
  readonly sizeGiB: number;
  /** Whether it has the feature `exclusive-lock`. */
  readonly lockable: boolean;
  /** Live clients that hold its lock, with addresses like "10.66.0.11:0/3853293677". */
  readonly holders: readonly { readonly id: number; readonly address: string }[];
}

interface Subject {
  readonly members: Members;
  readonly disk?: string;
  readonly sizeGiB?: number;
}

/** What the tasks of disk-images.py return. */
interface Answers {
  readonly put: null;
  readonly remove: null;
  readonly blank: boolean;
  readonly names: readonly string[];
}

const PROGRAM = shellFile(__dirname, "disk-images.py");
const RUN_TASK = shellScripts(__dirname, "disk-images.sh", { PROGRAM })("run_image_task");

function scriptOf(task: string, { disk = "", sizeGiB = 0 }: Subject, seconds: number): Script {
  const vars = { task, pool: diskPool, disk, size: String(sizeGiB), seconds: String(seconds) };
  return { text: RUN_TASK, vars };
}

/**
 * @returns undefined if there is no such image
 * @throws SilentError if Ceph does not respond
 */
export async function readImage(reader: Reader, subject: Subject): Promise<ImageFacts | undefined> {
  const seen = await readCluster(reader, subject.members);
  if (!seen?.facts.pools.some(({ name }) => name === diskPool)) return undefined;
  const { code, stdout, stderr } = await reader.probe(seen.via, scriptOf("read", subject, 30));
  if (code === 0) return (JSON.parse(stdout) as ImageFacts | null) ?? undefined;
  const message = stderr.trim() || "Ceph does not answer";
  throw new SilentError(
    `reading the virtual disk ${subject.disk} from ${seen.via.host}: ${message}`,
  );
}

/** Runs a task in the pool, which must exist. */
export async function onImages<Task extends keyof Answers>(
  session: Session,
  task: Task,
  subject: Subject,
): Promise<Answers[Task]> {
  const { via } = await answering(session, subject.members);
  // A removal sends a request for every 4 MiB of the image, written or not.
  const timeoutSeconds = task === "remove" ? 6 * 3600 : 600;
  const script = scriptOf(task, subject, timeoutSeconds + 10);
  return JSON.parse((await session.run(via, script, { timeoutSeconds })).stdout) as Answers[Task];
}
