import { withApi } from "#components/kubernetes/live/api/https";
import { isUnknown } from "#provider/grpc/sentinels";
import type { Kind, Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import { traefik } from "#components/kubernetes/ingress-class";
import { type KubernetesApi, RefusedError } from "#components/kubernetes/live/api/api";
import {
  choiceAdvice,
  foreignIngresses,
  type Ingress,
  middlewaresAnnotation,
} from "../../foreign/ingresses";
import type { ForeignIngressesInputs } from "./resource";

const group = "/apis/networking.k8s.io/v1";
const timeoutSeconds = 120;

export const kind: Kind<ForeignIngressesInputs> = {
  type: "croft:web:ForeignIngresses",
  onChange: { kubeconfig: "silent", publicCharts: "update", own: "silent" },
  onlyChecks: true,
  id: () => "ingresses",
  internal: ["publicCharts"],
  describe: () => ({
    verb: "check",
    object: "that no Ingress is public by accident",
    isMinor: true,
  }),

  read: (_reader, declared) => Promise.resolve({ inputs: declared }),

  async refuse(_reader, { kubeconfig, own, publicCharts }, live) {
    if (live !== undefined || isUnknown(kubeconfig)) return [];
    const all = await withApi(kubeconfig, (api) => api.list<Ingress>(`${group}/ingresses`));
    return foreignIngresses(all, { ...own, publicCharts })
      .filter(({ audience }) => audience === "unchosen")
      .map(
        (ingress) =>
          `the Ingress ${ingress.namespace}/${ingress.name} is open to everybody, and does not say so. ${choiceAdvice(ingress)}`,
      );
  },

  create: awaitPolicy,
  update: (session, _olds, news) => awaitPolicy(session, news),
  delete: () => Promise.resolve(),
};

async function awaitPolicy(
  session: Session,
  { kubeconfig, publicCharts }: ForeignIngressesInputs,
): Promise<void> {
  const isInForce = () =>
    withApi(kubeconfig, async (api) => {
      const [ofOthers, ...ofCharts] = await Promise.all(
        ["/", ...publicCharts].map((release) => staysPublic(api, release)),
      );
      return !ofOthers && ofCharts.every(Boolean);
    });
  if (!(await pollUntil(session, timeoutSeconds, isInForce, 0.5)))
    throw new Error(
      `the admission policy for Ingresses is not in force after ${timeoutSeconds} s; see \`npx croft status\``,
    );
}

/** Tries an Ingress in a dry run. @param release that it belongs to, as "NAMESPACE/NAME" */
async function staysPublic(api: KubernetesApi, release: string): Promise<boolean> {
  const [namespace, name] = release.split("/");
  const annotations = {
    "meta.helm.sh/release-namespace": namespace,
    "meta.helm.sh/release-name": name,
  };
  const body = {
    metadata: { generateName: "trial-", annotations },
    spec: {
      ingressClassName: traefik,
      defaultBackend: { service: { name: "trial", port: { number: 80 } } },
    },
  };
  const path = `${group}/namespaces/default/ingresses?dryRun=All`;
  try {
    const admitted = await api.create<Ingress>(path, body);
    return admitted?.metadata.annotations?.[middlewaresAnnotation] === undefined;
  } catch (error) {
    if (error instanceof RefusedError && error.message.includes("would be public")) return false;
    throw error;
  }
}
