import { isDeepStrictEqual } from "node:util";
import type { HostAccess } from "#provider/access";
import type { Kind, Reader, Session } from "#provider/kind";
import { quote, shellFile } from "#provider/shell-file";
import { firstThenOthers, SilentError } from "#provider/silence";
import { sha256 } from "#provider/text";
import { until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readCluster, type Members } from "../../live/read-cluster";
import type { CephObjectUserInputs } from "./resource";

const SCRIPT = quote(shellFile(__dirname, "user.py"));
const scriptOf = (task: "read" | "put" | "remove") => `export user; python3 -c ${SCRIPT} ${task}`;

const unlimited = { enabled: false, max_size: -1, max_objects: -1 };

/**
 * A user's properties as `radosgw-admin user create` sets them. The other properties do not affect
 * its permissions.
 */
const defaults = {
  suspended: 0,
  max_buckets: 1000,
  op_mask: "read, write, delete",
  type: "rgw",
  caps: [],
  subusers: [],
  swift_keys: [],
  system: false,
  admin: false,
  bucket_quota: unlimited,
  user_quota: unlimited,
};

type Found = Readonly<Record<string, unknown>> & {
  readonly keys: readonly {
    readonly access_key: string;
    readonly secret_key: string;
    readonly active: boolean;
  }[];
};

/** Settings that were changed by hand. Ceph leaves out `system` and `admin` unless they are set. */
function changedSettings(found: Found): string[] {
  const changed = Object.entries(defaults).flatMap(([name, wanted]) => {
    const live = found[name] ?? wanted;
    if (wanted === unlimited) return (live as typeof unlimited).enabled ? [name] : [];
    if (isDeepStrictEqual(live, wanted)) return [];
    return [typeof live === "object" ? name : `${name} ${String(live)}`];
  });
  return [
    ...changed,
    ...(found.keys.every(({ active }) => active) ? [] : ["inactive key"]),
    ...(found.keys.length > 1 ? [`${found.keys.length} keys`] : []),
  ];
}

/** Hosts with a gateway, according to the monitors. */
function gatewaysIn({ gateways }: ClusterFacts, members: Members): readonly HostAccess[] {
  const hosts = gateways.map((name) => name.split(".")[1]);
  return members.filter(({ host, offline }) => hosts.includes(host) && offline !== true);
}

async function run(
  session: Session,
  { members, user }: CephObjectUserInputs,
  task: "put" | "remove",
  stdin = "",
): Promise<void> {
  const { facts } = await until(
    session,
    members,
    60,
    (now) => (gatewaysIn(now, members).length > 0 ? undefined : noGateway),
    () => [{ on: members, daemons: "rgw.objects.*" }],
  );
  const [via] = gatewaysIn(facts, members);
  await session.run(via!, { text: scriptOf(task), vars: { user } }, { stdin });
}

const noGateway = "no gateway to the object storage runs, so its users are unknown";

/**
 * The user as a gateway knows it, null if it does not exist; or why the gateway could not be
 * queried.
 */
type QueryResult = { readonly found: Found | null } | { readonly failure: Error };

async function queryGateway(reader: Reader, via: HostAccess, user: string): Promise<QueryResult> {
  const script = { text: scriptOf("read"), vars: { user } };
  const { code, stdout, stderr } = await reader.probe(via, script);
  if (code === 0) return { found: JSON.parse(stdout) as Found | null };
  const message = `querying the gateway of ${via.host}: ${stderr.trim()}`;
  return { failure: code === 4 ? new SilentError(message) : new Error(message) };
}

const put = (session: Session, inputs: CephObjectUserInputs) => {
  const { user, accessKey, secretKey } = inputs;
  // From Ceph 19 on, a key is inactive unless `active` is set.
  const keys = [{ user, access_key: accessKey, secret_key: secretKey, active: true }];
  return run(session, inputs, "put", JSON.stringify({ ...defaults, keys }));
};

export const kind: Kind<CephObjectUserInputs> = {
  type: "croft:storage:CephObjectUser",
  onChange: {
    members: "silent",
    user: "replace",
    accessKey: "update",
    secretKey: "update",
    settings: "update",
  },
  id: ({ user }) => user,
  describe: ({ op, inputs: { user } }) => ({
    verb: op,
    object: `user ${user} of the object storage`,
  }),

  async read(reader, declared) {
    const { members, user } = declared;
    const seen = await readCluster(reader, members);
    if (seen === undefined) return undefined;
    const results = await firstThenOthers(
      gatewaysIn(seen.facts, members),
      (via) => queryGateway(reader, via, user),
      (series) => "found" in series,
    );
    const last = results.at(-1) ?? { failure: new SilentError(noGateway) };
    const result = results.find((series) => "found" in series) ?? last;
    if ("failure" in result) throw result.failure;
    const { found } = result;
    if (found === null) return undefined;
    const own = found.keys.find(({ access_key: key }) => key === sha256(declared.accessKey));
    const secret = own?.secret_key === sha256(declared.secretKey);
    return {
      inputs: {
        ...declared,
        accessKey: own === undefined ? "[differs]" : declared.accessKey,
        secretKey: secret ? declared.secretKey : "[differs]",
        settings: changedSettings(found),
      },
    };
  },

  create: put,
  update: (session, _olds, news) => put(session, news),

  async delete(session, inputs) {
    if ((await readCluster(session, inputs.members)) === undefined) return;
    await run(session, inputs, "remove");
  },
};
