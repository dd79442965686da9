import { withApi } from "#components/kubernetes/live/api/https";
import type { Kind, Session } from "#provider/kind";
import { poll, pollUntil } from "#provider/poll";
import {
  type KubernetesApi,
  RefusedError,
  SilentApiError,
} from "#components/kubernetes/live/api/api";
import { deleteUsers } from "../../live/claims";
import {
  type Binding,
  isForeign,
  isLocal,
  problemOf,
  renderVolume,
  type Stored,
  unbound,
  volumeNameOf,
} from "./plan";
import type { ChartVolumesInputs, LocalClaim } from "./resource";

const volumesPath = "/api/v1/persistentvolumes";
const TIMEOUT_SECONDS = 120;

export const kind: Kind<ChartVolumesInputs> = {
  type: "croft:releases:ChartVolumes",
  onChange: { kubeconfig: "silent", local: "update", shared: "update", problems: "update" },
  id: () => "chart-volumes",
  describe: ({ op }) => ({
    verb: op === "delete" ? "leave" : "bind",
    object: "the volumes of the charts' claims",
    isComplete: true,
  }),

  async read(_reader, declared) {
    const local = Object.entries(declared.local);
    if (local.length === 0) return { inputs: declared };
    const bindingOf = await withApi(declared.kubeconfig, readBindings).catch(() => undefined);
    const foreign = local
      .map(([claim]) => claim)
      .filter((claim) => bindingOf && isForeign(bindingOf(claim)));
    const problems = local.flatMap(([claim, { host }]) => {
      const problem = bindingOf
        ? problemOf(bindingOf(claim), volumeNameOf(claim, host))
        : "unknown: the API does not answer";
      return problem === undefined || foreign.includes(claim) ? [] : [[claim, problem] as const];
    });
    return {
      inputs: { ...declared, problems: Object.fromEntries(problems) },
      warnings: foreign.map(
        (claim) =>
          `the claim ${claim} keeps a volume that Croft has not created, and that no backup covers; write \`localCharts: false\` in \`volumes\`, and no \`host\` for its release`,
      ),
    };
  },

  create: bindAll,
  update: (session, _olds, news) => bindAll(session, news),
  delete: () => Promise.resolve(),
};

async function readBindings(api: KubernetesApi): Promise<(claim: string) => Binding> {
  const list = (collection: string) => api.list<Stored>(collection);
  const [claims, volumes] = await Promise.all([
    list("/api/v1/persistentvolumeclaims"),
    list(volumesPath),
  ]);
  return (name) => ({
    claim: claims.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === name),
    volumes: volumes.filter(
      ({ spec: { claimRef } }) => `${claimRef?.namespace}/${claimRef?.name}` === name,
    ),
  });
}

async function bindAll(
  session: Session,
  { kubeconfig, local, shared }: ChartVolumesInputs,
): Promise<void> {
  const attempt = () =>
    withApi(kubeconfig, async (api) => {
      const bindingOf = await readBindings(api);
      for (const name of [...Object.keys(local), ...shared])
        if (!isForeign(bindingOf(name)))
          await bind(session, api, name, bindingOf(name), local[name]);
      return true;
    });
  // An earlier step of this run may have restarted the API.
  const unlessSilent = (error: unknown) =>
    error instanceof SilentApiError ? undefined : Promise.reject(error);
  if (!(await poll(session, TIMEOUT_SECONDS, () => attempt().catch(unlessSilent)))) await attempt();
}

/** @param local undefined if the provisioner is to serve it */
async function bind(
  session: Session,
  api: KubernetesApi,
  name: string,
  binding: Binding,
  local: LocalClaim | undefined,
): Promise<void> {
  const { claim, volumes } = binding;
  const bound = claim?.spec.volumeName;
  if (bound && (local ? !problemOf(binding, volumeNameOf(name, local.host)) : !isLocal(bound)))
    return;
  const [namespace = "", own = ""] = name.split("/");
  const claimsPath = `/api/v1/namespaces/${namespace}/persistentvolumeclaims`;
  const claimPath = `${claimsPath}/${own}`;
  const post = (path: string, body: object) => api.create(path, body);
  const until = async (
    path: string,
    what: string,
    holds: (found?: Stored) => boolean,
    seconds = TIMEOUT_SECONDS,
  ) => {
    session.progress(`waiting for ${what}`);
    const check = async () => holds(await api.get<Stored>(path));
    if (!(await pollUntil(session, seconds, check)))
      throw new Error(
        `waited ${seconds} s for ${what}; \`npx croft kubectl -- -n ${namespace} describe pvc ${own}\` says why`,
      );
  };
  if (claim && bound) {
    await api.delete(claimPath);
    const seconds = await deleteUsers(api, namespace, own);
    await until(
      claimPath,
      `the claim ${name} to be gone`,
      (found) => found?.metadata.uid !== claim.metadata.uid,
      seconds,
    );
  }
  for (const { metadata } of volumes.filter((volume) => isLocal(volume.metadata.name))) {
    const path = `${volumesPath}/${metadata.name}`;
    await api.delete(path);
    await until(path, `the former volume of ${name} to be gone`, (found) => found === undefined);
  }
  if (local) await post(volumesPath, renderVolume(name, local));
  if (claim && bound)
    await post(claimsPath, unbound(claim)).catch((error: unknown) => {
      // Its StatefulSet has been faster, or its namespace is being deleted.
      if (!(error instanceof RefusedError && ["AlreadyExists", "Forbidden"].includes(error.reason)))
        throw error;
    });
  if (claim && local)
    await until(
      claimPath,
      `the claim ${name} to be bound`,
      (found) => !found || "volumeName" in found.spec,
    );
}
