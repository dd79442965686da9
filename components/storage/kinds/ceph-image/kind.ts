import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { rows, words } from "#provider/text";
import type { CephImageInputs } from "./resource";

/** User and group of the daemons in upstream's image. */
const CEPH_ID = 167;

const script = shellScripts(__dirname, "kind.sh", { CEPH_ID });
const PULL = script("pull_image");
const ADD_USER = script("add_user");
const READ = script("read_image");

const READ_CPU = { text: script("read_cpu_flags") };

/**
 * What x86-64-v2 adds, as /proc/cpuinfo names it. Without these, glibc ends each process of
 * upstream's image at its start.
 */
const X86_64_V2 = ["cx16", "popcnt", "sse4_1", "sse4_2", "ssse3"];

function pull(session: Session, { access, reference, digest }: CephImageInputs): Promise<unknown> {
  session.progress("pulling the image");
  const script = { text: PULL, vars: { reference, digest } };
  return session.run(access, script, { timeoutSeconds: 1800 });
}

export const kind: Kind<CephImageInputs> = {
  type: "croft:storage:CephImage",
  onChange: { access: "silent", reference: "update", digest: "update", user: "update" },
  id: ({ access }) => `${access.host}:ceph`,
  describe: ({ op, inputs: { access, reference } }) => ({
    subject: onHost(access),
    verb: op,
    object: `image ${reference}`,
  }),
  async read(reader, declared) {
    const { access, reference, digest } = declared;
    const { code, stdout, stderr, facts } = await reader.probe(access, {
      text: READ,
      vars: { reference },
    });
    // 1 is "no such image". Any other code means that podman failed, which must not be mistaken for
    // a missing image.
    if (code > 1)
      throw new SilentError(
        `looking for ${reference} on ${access.host}: ${stderr.trim() || "podman did not answer in time"}`,
      );
    if (code === 1) return undefined;
    const found = rows(stdout);
    return {
      inputs: {
        ...declared,
        digest: found.includes(digest) ? digest : (found[0] ?? "(none)"),
        ...(facts["user"] !== undefined && { user: facts["user"] }),
      },
    };
  },
  async refuse(reader, { access }) {
    const flags = words((await reader.probe(access, READ_CPU)).facts["flags"]);
    const missing = X86_64_V2.filter((flag) => !flags.includes(flag));
    // An arm64 processor has no line "flags".
    if (flags.length === 0 || missing.length === 0) return [];
    return [
      `${access.host} cannot run Ceph, whose image needs an x86-64-v2 processor: its own lacks ${missing.join(", ")}. If it is a ` +
        'virtual machine, give it the CPU type "host". Otherwise, move its storage role or `storage.tiebreaker` to another host',
    ];
  },
  async create(session, inputs) {
    await session.run(inputs.access, { text: ADD_USER });
    await pull(session, inputs);
  },
  async update(session, _olds, news, changed) {
    await session.run(news.access, { text: ADD_USER });
    // A pull contacts the registry even if the image is present.
    if (changed.join() !== "user") await pull(session, news);
  },
  async delete(session, { access, reference }) {
    // Without force, podman refuses to remove an image in use, which is right.
    const text = `podman image rm "$reference" >/dev/null 2>&1 || true`;
    await session.run(access, { text, vars: { reference } });
  },
};
