import { onHost } from "#provider/description";
import type { Answer, InputFault, Kind, Live, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { nodeConstants } from "../../live/shell";
import { Turns } from "../../live/upgrade/turns";
import type { ImagesInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", nodeConstants);
const READ = script("read_images");
const PULL = script("pull_images");
const UNPIN = script("unpin_images");

const TIMEOUT_SECONDS = 1800;
const turns = new Turns();

export const kind: Kind<ImagesInputs> = {
  type: "croft:kubernetes:Images",
  onChange: { access: "silent", images: "update" },

  check({ images }) {
    const faults: InputFault[] = [];
    for (const [reference, digest] of Object.entries(images)) {
      const property = `images["${reference}"]`;
      if (!/^[^\s:@]+\/[^\s:@]+:[\w.-]+$/.test(reference))
        faults.push({ property, reason: `"${reference}" is not an image with registry and tag` });
      if (!/^[0-9a-f]{64}$/.test(digest))
        faults.push({ property, reason: `"${digest}" is not a SHA-256 in hex` });
    }
    return faults;
  },

  id: ({ access }) => `${access.host}:images`,

  describe({ op, inputs: { access } }) {
    const subject = onHost(access);
    if (op === "delete")
      return { subject, verb: "leave", object: "the cluster's images to garbage collection" };
    return { subject, verb: "pull", object: "the cluster's images" };
  },

  async read(reader, declared) {
    const { stdout, facts } = await reader.probe(declared.access, { text: READ });
    if (facts["store"] === undefined) return undefined;
    if (facts["answers"] === undefined) return unresponsive(declared, facts);
    const found = new Map(rows(stdout).map(imageOf));
    const images = Object.keys(declared.images).flatMap((reference) => {
      const digest = found.get(reference);
      return digest === undefined ? [] : [[reference, digest] as const];
    });
    if (images.length === 0) return undefined;
    return { inputs: { ...declared, images: Object.fromEntries(images) } };
  },

  create: (session, inputs) => pull(session, inputs),

  async update(session, olds, news) {
    await pull(session, news);
    const gone = Object.keys(olds.images).filter((name) => news.images[name] === undefined);
    await unpin(session, news, gone);
  },

  async delete(session, inputs) {
    await unpin(session, inputs, Object.keys(inputs.images));
  },
};

/**
 * A containerd that does not answer may only be busy, unless its log shows that its database is
 * damaged.
 */
function unresponsive(
  declared: ImagesInputs,
  { damage, log }: Answer["facts"],
): Live<ImagesInputs> {
  const { access, images } = declared;
  const reason = damage || log;
  const warnings = reason ? [`${access.host}: containerd does not answer: ${reason}`] : [];
  if (!damage) return { inputs: declared, warnings };
  const lost = Object.keys(images).map((name) => [name, "lost: containerd's database is damaged"]);
  return { inputs: { ...declared, images: Object.fromEntries(lost) }, warnings };
}

/** An image that is not pinned stays only until the kubelet needs the disk space. */
function imageOf(row: string): [reference: string, digest: string] {
  const [reference = "", digest = "", how] = row.split(" ");
  return [reference, how === "pinned" ? digest : `${digest}, not pinned`];
}

async function pull(session: Session, { access, images }: ImagesInputs): Promise<void> {
  const wanted = Object.entries(images).map(([reference, digest]) => `${reference} ${digest}`);
  const run = (reset: "yes" | "no") =>
    session.run(
      access,
      { text: PULL, vars: { wanted: wanted.join("\n"), reset } },
      { timeoutSeconds: TIMEOUT_SECONDS },
    );
  const { facts } = await run("no");
  // The containers include etcd members, of which only one may be down at a time.
  if (facts["lost"] !== undefined) await turns.take("containers", () => run("yes"));
}

async function unpin(
  session: Session,
  { access }: ImagesInputs,
  references: readonly string[],
): Promise<void> {
  if (references.length === 0) return;
  await session.run(access, { text: UNPIN, vars: { references: references.join(" ") } });
}
