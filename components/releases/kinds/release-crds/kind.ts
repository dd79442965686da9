import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { withApi } from "#components/kubernetes/live/api/https";
import { projectFolder } from "#inventory/project";
import type { Kind, Session } from "#provider/kind";
import { poll } from "#provider/poll";
import {
  type KubernetesApi,
  RefusedError,
  SilentApiError,
} from "#components/kubernetes/live/api/api";
import {
  annotationsOf,
  type Fields,
  fieldsOf,
  without,
} from "#components/kubernetes/live/api/fields";
import { at, listAt } from "../../charts/objects";
import {
  originOf,
  otherOwner,
  reasonToKeep,
  specDigest,
  type Stamp,
  stampAnnotation,
  stateOf,
} from "./plan";
import type { ReleaseCrdsInputs } from "./resource";

type Definition = Fields & { readonly metadata: Fields & { readonly name: string } };

const collection = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const timeoutSeconds = 120;
/** A Raspberry Pi needs long to validate a large schema. */
const requestMilliseconds = 30_000;

export const kind: Kind<ReleaseCrdsInputs> = {
  type: "croft:releases:ReleaseCrds",
  onChange: {
    release: "silent",
    kubeconfig: "silent",
    chart: "silent",
    definitions: "update",
    file: "silent",
    sharedWith: "update",
  },
  onlyChecks: true,
  id: ({ release }) => release,
  describe({ op, inputs: { release } }) {
    const subject = { release };
    if (op === "delete")
      return {
        subject,
        verb: "leave",
        object: `the CRDs of ${release} in the cluster`,
        isComplete: true,
      };
    return { subject, verb: "apply", object: `the CRDs of ${release}`, isComplete: true };
  },

  async read(_reader, declared) {
    const states = await withApi(
      declared.kubeconfig,
      (api) =>
        Promise.all(
          Object.keys(declared.definitions).map(
            async (name) => [name, stateOf(name, await get(api, name), declared)] as const,
          ),
        ),
      requestMilliseconds,
      // The release's ReleaseObjects report an API that does not answer.
    ).catch(() => Object.entries(declared.definitions));
    return { inputs: { ...declared, definitions: Object.fromEntries(states) } };
  },

  refuse: (_reader, declared) =>
    eachPending(declared, async (api, wanted, live) => {
      if (live && (otherOwner(live, declared) ?? reasonToKeep(live, wanted, declared))) return [];
      try {
        await write(api, wanted, live, "?dryRun=All");
        return [];
      } catch (error) {
        if (!(error instanceof RefusedError) || error.status !== 422) return [];
        const isStored = error.message.includes("storedVersions");
        return [
          error.message +
            (isStored
              ? "\nMigrate its stored objects first, as the chart's upgrade notes describe."
              : ""),
        ];
      }
    }).catch((error: unknown) =>
      error instanceof SilentApiError ? [] : Promise.reject(error as Error),
    ),

  warn: (_reader, declared) =>
    eachPending(declared, (_api, wanted, live) => {
      const owner = live && otherOwner(live, declared);
      const reason = owner
        ? `the release ${owner} owns it`
        : live && reasonToKeep(live, wanted, declared);
      return reason
        ? [
            `releases.${declared.release}: the CRD ${wanted.metadata.name} stays as it is, since ${reason}.`,
          ]
        : [];
    }),

  create: applyDefinitions,
  update: (session, _olds, news) => applyDefinitions(session, news),
  delete: () => Promise.resolve(),
};

const get = (api: KubernetesApi, name: string) => api.get<Fields>(`${collection}/${name}`);

/** Without Helm's marks, which would make them look like templates of the release. */
function definitionsOf({ file }: ReleaseCrdsInputs): Definition[] {
  const all = JSON.parse(
    readFileSync(resolve(projectFolder(process.cwd()), file), "utf8"),
  ) as Definition[];
  return all.map((definition) => ({
    ...definition,
    metadata: {
      name: definition.metadata.name,
      labels: without(fieldsOf(definition.metadata["labels"]), "app.kubernetes.io/managed-by"),
      annotations: without(
        annotationsOf(definition),
        "meta.helm.sh/release-name",
        "meta.helm.sh/release-namespace",
      ),
    },
  }));
}

/** Collects sentences about the CRDs that this release has not applied as they are declared. */
async function eachPending(
  inputs: ReleaseCrdsInputs,
  judge: (
    api: KubernetesApi,
    wanted: Definition,
    live: Fields | undefined,
  ) => string[] | Promise<string[]>,
): Promise<string[]> {
  return withApi(
    inputs.kubeconfig,
    async (api) => {
      const sentences: string[] = [];
      for (const wanted of definitionsOf(inputs)) {
        const { name } = wanted.metadata;
        const live = await get(api, name);
        if (stateOf(name, live, inputs) !== inputs.definitions[name] || otherOwner(live!, inputs))
          sentences.push(...(await judge(api, wanted, live)));
      }
      return sentences;
    },
    requestMilliseconds,
  );
}

/** It fails with a conflict if somebody else has written the CRD since it was read. */
function write(api: KubernetesApi, wanted: Definition, live: Fields | undefined, query = "") {
  if (live === undefined) return api.create<Fields>(collection + query, wanted);
  const body = {
    ...wanted,
    metadata: { ...wanted.metadata, resourceVersion: at(live, "metadata.resourceVersion") },
  };
  return api.patch<Fields>(`${collection}/${wanted.metadata.name}${query}`, body);
}

/** @returns true once the CRD is as it should be, and the API serves it */
async function apply(
  api: KubernetesApi,
  wanted: Definition,
  inputs: ReleaseCrdsInputs,
): Promise<true | undefined> {
  const { name } = wanted.metadata;
  const live = await get(api, name);
  const declared = inputs.definitions[name]!;
  if (stateOf(name, live, inputs) === declared)
    return (
      listAt(live, "status.conditions").some(
        ({ type, status }) => type === "Established" && status === "True",
      ) || undefined
    );
  const isKept = live !== undefined && reasonToKeep(live, wanted, inputs) !== undefined;
  const result = isKept ? live : (await write(api, wanted, live, "?dryRun=All"))!;
  const stamp: Stamp = {
    release: inputs.release,
    declared,
    live: specDigest(result),
    chart: isKept ? originOf(live) : inputs.chart,
  };
  const object = isKept ? { metadata: { name } } : wanted;
  const annotations = { ...annotationsOf(object), [stampAnnotation]: JSON.stringify(stamp) };
  await write(api, { ...object, metadata: { ...object.metadata, annotations } }, live);
  return undefined;
}

async function applyDefinitions(session: Session, inputs: ReleaseCrdsInputs): Promise<void> {
  const all = definitionsOf(inputs);
  for (const [index, wanted] of all.entries()) {
    const { name } = wanted.metadata;
    session.progress(`CRD ${name}, ${index + 1}/${all.length}`);
    let reason = `\`npx croft kubectl -- describe crd ${name}\` says why`;
    const attempt = () =>
      withApi(inputs.kubeconfig, (api) => apply(api, wanted, inputs), requestMilliseconds).catch(
        (error: unknown) => {
          reason = (error as Error).message;
          if (
            error instanceof SilentApiError ||
            (error instanceof RefusedError && error.status === 409)
          )
            return undefined;
          throw error;
        },
      );
    if (!(await poll(session, timeoutSeconds, attempt, 0.3)))
      throw new Error(`the CRD ${name} is not established after ${timeoutSeconds} s; ${reason}`);
  }
}
