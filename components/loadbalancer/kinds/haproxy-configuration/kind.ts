import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { isUntouched } from "#provider/noted-files";
import { shellScripts } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import {
  balancerFacts,
  type BalancerFacts,
  linesIn,
  READ,
  type ServerLine,
  serversFolder,
} from "../../live/facts";
import type { HaproxyConfigurationInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_configuration");
const REMOVE = script("remove_configuration");

async function apply(
  session: Session,
  { access, text }: HaproxyConfigurationInputs,
  mode: "changed" | "always",
  found: readonly string[],
): Promise<void> {
  // Servers without a file disappear with the old process.
  const strangers = found.filter((path) => path.startsWith("/")).join("\n");
  await session.run(access, { text: APPLY, vars: { text, mode, strangers } });
}

export const kind: Kind<HaproxyConfigurationInputs> = {
  type: "croft:loadbalancer:Configuration",
  onChange: {
    access: "silent",
    text: "update",
    servers: "silent",
    serverFiles: "kept",
    strangers: "update",
    loaded: "update",
    stopped: "update",
  },

  id: ({ access }) => `${access.host}:haproxy.cfg`,

  describe({ op, inputs: { access } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "restore", object: "the previous haproxy.cfg" };
    return { subject, verb: "configure", object: "haproxy", isComplete: true };
  },

  async read(reader, declared) {
    const facts = balancerFacts(await reader.probe(declared.access, { text: READ }));
    const inputs = observeConfiguration(declared, facts);
    return inputs === undefined ? undefined : { inputs };
  },

  // Existing servers may come from a run whose record was lost, so none is removed before the next
  // read.
  create: (session, inputs) => apply(session, inputs, "changed", []),
  // Only a new process reopens frontends that were shut down in the old one.
  update: (session, olds, news) => apply(session, news, "always", olds.strangers),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE });
  },
};

const digestLine = /^(\s*description croft )([0-9a-f]{64})$/m;

/**
 * The configuration as the host has it: haproxy.cfg, since that is what takes effect, without the
 * servers that have files of their own, because each of those is a resource.
 */
export function observeConfiguration(
  declared: HaproxyConfigurationInputs,
  facts: BalancerFacts,
): HaproxyConfigurationInputs | undefined {
  const { base, config } = facts;
  if (base === undefined) return undefined;
  const bare = config === undefined ? "" : withoutServers(config, facts.parts);
  const digest = config === undefined ? undefined : digestLine.exec(config)?.[2];
  return {
    ...declared,
    text: bare === declared.text ? base : bare,
    // Without a process nothing outdated runs; the service's row shows that it is missing.
    loaded: !facts.silent && (facts.running === undefined || facts.running === digest),
    stopped: facts.stopped,
    ...observeServers(declared, facts),
  };
}

/**
 * Separates known servers from undeclared ones. A server that is about to leave is no longer
 * declared, but recognised by its unchanged file.
 */
function observeServers(
  { text, servers, serverFiles }: HaproxyConfigurationInputs,
  facts: BalancerFacts,
): Pick<HaproxyConfigurationInputs, "serverFiles" | "strangers"> {
  const nameOf = (path: string) => path.slice(serversFolder.length + 1);
  const files = Object.entries(facts.stamps);
  const known = files.filter(
    ([path, changed]) => servers.includes(nameOf(path)) || isUntouched(path, changed, serverFiles),
  );
  const names = [...servers, ...known.map(([path]) => nameOf(path))];
  // An undeclared backend shows in `text`.
  const live = (facts.servers ?? []).filter(
    ({ backend, server }) =>
      text.includes(`    # servers of ${backend}\n`) && !names.includes(`${backend}/${server}`),
  );
  return {
    serverFiles: Object.fromEntries(known),
    strangers: [
      ...files.filter((file) => !known.includes(file)).map(([path]) => path),
      ...live.map(
        (server) =>
          `${server.backend}/${server.server} ${bracketed(server.address)}:${server.port}`,
      ),
    ].sort(),
  };
}

/** Leaves out one line per server: haproxy does not start with a file that names one twice. */
function withoutServers(config: string, parts: readonly ServerLine[]): string {
  const expected = [...parts];
  return linesIn(config.replace(digestLine, "$1@DIGEST@"))
    .filter(({ server }) => {
      const at = expected.findIndex(
        (part) => part.backend === server?.backend && part.server === server.server,
      );
      if (at >= 0) expected.splice(at, 1);
      return at < 0;
    })
    .map(({ text }) => text)
    .join("\n");
}
