import { type HostParts, onEachPart, type OnHost, readParts } from "#provider/host-parts";
import type { Kind, Session } from "#provider/kind";
import { rows } from "#provider/text";
import { builtRepository } from "#components/releases/schema/build";
import { tagsOn } from "../../live/registry";
import { buildOn } from "./building";
import type { BuiltImagesInputs, Tagged } from "./resource";
import { PULL, READ_PINNED, UNPIN } from "./scripts";

const PULL_SECONDS = 1800;

export const kind: Kind<BuiltImagesInputs> = {
  type: "croft:builds:BuiltImages",
  onChange: {
    release: "replace",
    builders: "update",
    nodes: "update",
    builds: "silent",
    mirror: "silent",
    away: "silent",
  },
  id: ({ release }) => release,
  describe({ op, inputs: { release } }) {
    const subject = { release };
    if (op === "delete")
      return { subject, verb: "leave", object: `the images of ${release} to garbage collection` };
    return { subject, verb: "provide", object: `the images of ${release}` };
  },

  async read(reader, declared) {
    const { release } = declared;
    const [builders, nodes] = await Promise.all([
      readParts(declared.builders, async (part) => {
        const containers = Object.keys(part.tags);
        const found = await Promise.all(
          containers.map((container) => tagsOn(reader, part.access, `${release}/${container}`)),
        );
        return only(part, (container, tag) => found[containers.indexOf(container)]!.includes(tag));
      }),
      readParts(declared.nodes, async (part) => {
        const { facts, stdout } = await reader.probe(part.access, { text: READ_PINNED });
        // The node's own images report a containerd that does not answer.
        if (facts["answers"] === undefined) return part;
        return only(part, (container, tag) =>
          rows(stdout).includes(`${builtRepository(release, container)}:${tag}`),
        );
      }),
    ]);
    if (Object.keys({ ...builders, ...nodes }).length === 0) return undefined;
    return { inputs: { ...declared, builders, nodes } };
  },

  async refuse(reader, { release, builds, away, nodes, builders }, live) {
    const pulling = where(
      nodes,
      (container, tag, host) => live?.nodes[host]?.tags[container] !== tag,
    );
    const absent = away
      .filter((host) => Object.values(pulling).some(({ builder }) => builder === host))
      .map(
        (host) =>
          `its builder ${host} is declared offline or stopped. Bring it back, or remove it from the inventory, so that another worker builds`,
      );
    if (absent.length > 0) return absent;
    const pinned = where(builders, (container, tag) => builds[container]?.pin === tag);
    const lost = Object.values(pinned).flatMap(({ access, tags }) =>
      Object.entries(tags).map(async ([container, pin]) => {
        const found = await tagsOn(reader, access, `${release}/${container}`);
        const others = found.length > 0 ? `, or write one of ${found.join(", ")}` : "";
        return found.includes(pin)
          ? []
          : `${access.host} does not have the build ${pin}. Remove \`pin\` to build ${builds[container]!.context}${others}`;
      }),
    );
    return (await Promise.all(lost)).flat();
  },

  warn(_, { nodes, builders }, live) {
    const moves = Object.entries(nodes).flatMap(([host, { builder }]) => {
      const former = live?.nodes[host]?.builder ?? builder;
      return former in builders
        ? []
        : `${builder} builds from now on, and has none of the earlier images that a rollback needs. To keep them on ${former}, write \`builds: { hosts: [${former}] }\``;
    });
    return Promise.resolve([...new Set(moves)]);
  },

  create: (session, inputs) => provide(session, inputs, {}),

  async update(session, olds, news) {
    await provide(session, news, olds.nodes);
    const nodes = where(olds.nodes, (container, _, host) => !news.nodes[host]?.tags[container]);
    await unpin(session, { ...olds, nodes });
  },

  delete: unpin,
};

/** A part with the tags that meet a condition; undefined if none does. */
function only<Part extends Tagged>(
  part: Part,
  condition: (container: string, tag: string) => boolean,
): Part | undefined {
  const tags = Object.entries(part.tags).filter(([container, tag]) => condition(container, tag));
  return tags.length === 0 ? undefined : { ...part, tags: Object.fromEntries(tags) };
}

/** The same for the parts of all hosts that are not offline. */
function where<Part extends Tagged>(
  parts: HostParts<Part>,
  condition: (container: string, tag: string, host: string) => boolean = () => true,
): HostParts<Part> {
  return Object.fromEntries(
    Object.entries(parts).flatMap(([host, part]): [string, OnHost<Part>][] => {
      const left = only(part, (container, tag) => condition(container, tag, host));
      return left === undefined || part.access.offline === true ? [] : [[host, left]];
    }),
  );
}

async function provide(
  session: Session,
  inputs: BuiltImagesInputs,
  live: BuiltImagesInputs["nodes"],
): Promise<void> {
  const { release, nodes } = inputs;
  const built = new Set<string>();
  await onEachPart(where(inputs.builders), async ({ access, tags }, host) => {
    for (const [container, tag] of Object.entries(tags)) {
      if ((await tagsOn(session, access, `${release}/${container}`)).includes(tag)) continue;
      await buildOn(session, access, [container, tag], inputs);
      built.add(host);
    }
  });
  // An image that was built again may differ from the one that a node has under the same tag.
  const pulling = where(
    nodes,
    (container, tag, host) =>
      live[host]?.tags[container] !== tag || built.has(nodes[host]!.builder),
  );
  await onEachPart(pulling, async ({ access, tags }, host) => {
    for (const [container, tag] of Object.entries(tags)) {
      session.progress(`pulling ${container} on ${host}`);
      const vars = { repository: builtRepository(release, container), tag };
      await session.run(access, { text: PULL, vars }, { timeoutSeconds: PULL_SECONDS });
    }
  });
}

function unpin(session: Session, { release, nodes }: BuiltImagesInputs): Promise<void> {
  return onEachPart(where(nodes), async ({ access, tags }) => {
    for (const container of Object.keys(tags)) {
      const vars = { repository: builtRepository(release, container), tag: "" };
      await session.run(access, { text: UNPIN, vars });
    }
  });
}
