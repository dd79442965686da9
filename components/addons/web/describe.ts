import type { Change, Describer, Description, Subject } from "#provider/description";
import type { Properties } from "#provider/kind";
import {
  describeAs,
  type LayerDescribers,
  pluginDescriber,
  restartsPods,
} from "../../common/plugin-descriptions";
import {
  describeWidenings,
  parseOutside,
  type RouteIngress,
  routerOfIngress,
} from "./describe-access";
import { releaseOfId } from "./plan";
import { traefik } from "./render";
import type { renderOutside } from "./render-outside";

const types = {
  ingress: "kubernetes:networking.k8s.io/v1:Ingress",
  secret: "kubernetes:core/v1:Secret",
  configMap: "kubernetes:core/v1:ConfigMap",
  deployment: "kubernetes:apps/v1:Deployment",
};

const asUsual = (type: string, change: Change<object>) =>
  [pluginDescriber(type).describe(change as Change<Properties>)].flat();

interface Named {
  readonly metadata: { readonly name: string; readonly namespace: string };
}

/** The objects of a release's web app are in its namespace, and are named after the app's id. */
const subjectOf = ({ metadata: { name, namespace } }: Named): Subject | undefined =>
  namespace === traefik
    ? undefined
    : { release: releaseOfId(name.replace(/-page(-exempt)?$/, "")) };

const ingress: Describer<RouteIngress> = {
  describe(change) {
    const { op, inputs, live } = change;
    const [, refused] = /^(.*)-page-tunnel$/.exec(inputs.metadata.name) ?? [];
    if (refused !== undefined)
      return describeAs(change, {
        subject: { release: releaseOfId(refused) },
        object: `the tunnel's refusal of ${routerOfIngress(inputs).url}`,
        isComplete: true,
      });
    if (!/-page(-exempt)?$/.test(inputs.metadata.name)) return asUsual(types.ingress, change);
    const subject = subjectOf(inputs);
    const router = routerOfIngress(inputs);
    const widenings =
      op === "delete" ? [] : describeWidenings(live && routerOfIngress(live), router);
    const object = `the ${router.exempt.length > 0 ? "exempt paths of" : "route"} ${router.url}`;
    return [
      ...describeAs(change, { subject, object, isComplete: true }),
      ...widenings.map((widening) => ({ ...widening, subject })),
    ];
  },
};

const secret: Describer<Named & { readonly type?: string }> = {
  describe(change) {
    const { op, inputs } = change;
    if (inputs.type !== "kubernetes.io/tls") return asUsual(types.secret, change);
    const certificate = { subject: subjectOf(inputs), object: "a certificate", isComplete: true };
    return op === "update" ? { ...certificate, verb: "replace" } : describeAs(change, certificate);
  },
};

const configMap: Describer<ReturnType<typeof renderOutside>> = {
  describe(change) {
    const object = "Traefik's networks and routes to web apps outside the cluster";
    const step = describeAs(change, { object, isComplete: true });
    if (change.op === "delete") return step;
    const before = parseOutside(change.live?.data["pages.yaml"]);
    const after = parseOutside(change.inputs.data["pages.yaml"]);
    const networks =
      after.home?.filter((network) => before.home?.includes(network) === false) ?? [];
    return [
      ...step,
      ...[...after.routers].flatMap(([name, router]) =>
        describeWidenings(before.routers.get(name), router),
      ),
      ...networks.map((network): Description => ({
        verb: "admit",
        object: `${network} to the private web apps`,
        effect: "exposes",
      })),
    ];
  },
};

/** The only Deployment is the start page's. */
const deployment: Describer<object> = {
  describe: (change) =>
    restartsPods(change)
      ? { verb: "restart", object: "the start page", isComplete: true }
      : describeAs(change, { object: "the start page" }),
};

export const webDescribers: LayerDescribers = {
  [types.ingress]: ingress,
  [types.secret]: secret,
  [types.configMap]: configMap,
  [types.deployment]: deployment,
};

/** The Secret with a web app's certificate says what becomes of these. */
const certificatePart: Describer<object> = {
  describe: (change) =>
    describeAs(change, {
      object: "the keys and certificates of web apps",
      isMinor: true,
      isComplete: true,
    }),
};

export const authorityDescribers: LayerDescribers = {
  "tls:index/privateKey:PrivateKey": certificatePart,
  "tls:index/certRequest:CertRequest": certificatePart,
  "tls:index/locallySignedCert:LocallySignedCert": certificatePart,
};
