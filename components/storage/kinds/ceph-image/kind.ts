import type { Kind, Session } from "../../../../provider/kind";
import { rows } from "../../../../provider/rows";
import { shellFile } from "../../../../provider/shell-file";
import { SilentError } from "../../../../provider/silent-error";
import type { CephImageInputs } from "./resource";

const PULL = `by_digest=\${reference%:*}@sha256:$digest
podman pull --quiet "$by_digest" >/dev/null && podman tag "$by_digest" "$reference"`;

/** User and group of the daemons in upstream's image. */
const CEPH_ID = 167;

/**
 * cephadm's start scripts call `install -o 167 -g 167`, and Ubuntu 26.04's `install` refuses numbers without a name. Any name
 * will do, except that "ceph" belongs to Debian's packages, with another number.
 */
const ADD_USER = `set -e
getent group ${CEPH_ID} >/dev/null || groupadd --system --gid ${CEPH_ID} croft-ceph
getent passwd ${CEPH_ID} >/dev/null ||
  useradd --system --uid ${CEPH_ID} --gid ${CEPH_ID} --home-dir /nonexistent --shell /usr/sbin/nologin croft-ceph`;

/** Digests of the image with this name, of its list in the registry and its own; exit code 1 if there is none. */
const READ = shellFile(__dirname, "read.sh", { CEPH_ID });

function pull(session: Session, { access, reference, digest }: CephImageInputs): Promise<unknown> {
  session.progress("pulling the image");
  const script = { text: PULL, vars: { reference, digest } };
  return session.run(access, script, { timeoutSeconds: 1800 });
}

export const kind: Kind<CephImageInputs> = {
  type: "croft:storage:CephImage",
  facets: { access: "silent", reference: "update", digest: "update", user: "update" },
  id: ({ access }) => `${access.host}:ceph`,
  sentence: (verb, { access, reference }) => `${verb} image ${reference} on ${access.host}`,
  async read(reader, declared) {
    const { access, reference, digest } = declared;
    const { code, stdout, stderr, facts } = await reader.probe(access, {
      text: READ,
      vars: { reference },
    });
    // 1 is "no such image". Any other code means that podman did not tell, which must not pass for a missing image.
    if (code > 1)
      throw new SilentError(`looking for ${reference} on ${access.host}: ${stderr.trim()}`);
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
    // Pulling asks the registry even for an image that is there.
    if (changed.join() !== "user") await pull(session, news);
  },
  async delete(session, { access, reference }) {
    // Without force, podman refuses to remove an image in use, which is right.
    const text = `podman image rm "$reference" >/dev/null 2>&1 || true`;
    await session.run(access, { text, vars: { reference } });
  },
};
