import type { Kind, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { SilentError } from "../../../../provider/silence";
import { rows } from "../../../../provider/text";
import type { CephImageInputs } from "./resource";

/** User and group of the daemons in upstream's image. */
const CEPH_ID = 167;

const script = shellScripts(__dirname, "kind.sh", { CEPH_ID });
const PULL = script("pull_image");
const ADD_USER = script("add_user");
const READ = script("read_image");

function pull(session: Session, { access, reference, digest }: CephImageInputs): Promise<unknown> {
  session.progress("pulling the image");
  const script = { text: PULL, vars: { reference, digest } };
  return session.run(access, script, { timeoutSeconds: 1800 });
}

export const kind: Kind<CephImageInputs> = {
  type: "croft:storage:CephImage",
  onChange: { access: "silent", reference: "update", digest: "update", user: "update" },
  id: ({ access }) => `${access.host}:ceph`,
  sentence: (verb, { access, reference }) => `${verb} image ${reference} on ${access.host}`,
  async read(reader, declared) {
    const { access, reference, digest } = declared;
    const { code, stdout, stderr, facts } = await reader.probe(access, {
      text: READ,
      vars: { reference },
    });
    // 1 is "no such image". Any other code means that podman failed, which must not be mistaken for a missing image.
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
