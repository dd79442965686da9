/**
 * The admission policy that makes a foreign Ingress private. Traefik has no default middleware that
 * a route could decline.
 * @see kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy
 */
import { lt } from "semver";
import { audienceAnnotation, traefik } from "#components/kubernetes/ingress-class";
import { legacyClassAnnotation } from "#components/releases/charts/objects";
import {
  challengePath,
  defaultGuard,
  entryPointsAnnotation,
  guards,
  middlewaresAnnotation,
} from "./ingresses";

const apiVersion = "admissionregistration.k8s.io/v1";
const metadata = { name: "croft-private-ingresses" };
const guard = `'${defaultGuard}@file'`;

const annotation = (key: string) => `object.metadata.?annotations[?'${key}'].orValue('')`;

function variablesOf(publicCharts: readonly string[]) {
  const helmRelease = `${annotation("meta.helm.sh/release-namespace")} + '/' + ${annotation("meta.helm.sh/release-name")}`;
  const isChallenge =
    "!has(object.spec.defaultBackend) && (!has(object.spec.rules) || object.spec.rules.all(rule, !has(rule.http) || " +
    `rule.http.paths.all(path, has(path.path) && path.path.startsWith('${challengePath}'))))`;
  const expressions = {
    isPublic: `${annotation(audienceAnnotation)} == 'internet' || ${helmRelease} in ${JSON.stringify(publicCharts)} || ${isChallenge}`,
    middlewares: `${annotation(middlewaresAnnotation)}.split(',').map(name, name.trim()).filter(name, name != '')`,
    isGuarded: `variables.middlewares.exists(name, name in ${JSON.stringify(guards)})`,
  };
  return Object.entries(expressions).map(([name, expression]) => ({ name, expression }));
}

/**
 * Over plain HTTP and through a tunnel, every client has an address at home, so it also gets only
 * the entry point `https`.
 */
const mutations = [
  {
    patchType: "ApplyConfiguration",
    applyConfiguration: {
      expression:
        "variables.isPublic ? Object{} : Object{metadata: Object.metadata{annotations: {" +
        `'${middlewaresAnnotation}': variables.isGuarded ? ${annotation(middlewaresAnnotation)} : ([${guard}] + variables.middlewares).join(','), ` +
        `'${entryPointsAnnotation}': 'https'}}}`,
    },
  },
  {
    patchType: "JSONPatch",
    jsonPatch: {
      expression:
        `!variables.isPublic || !(${guard} in variables.middlewares) ? [] : [size(variables.middlewares) == 1 ? ` +
        `JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey('${middlewaresAnnotation}')} : ` +
        `JSONPatch{op: 'replace', path: '/metadata/annotations/' + jsonpatch.escapeKey('${middlewaresAnnotation}'), ` +
        `value: variables.middlewares.filter(name, name != ${guard}).join(',')}]`,
    },
  },
];

const validations = [
  {
    expression: `variables.isPublic || (variables.isGuarded && ${annotation(entryPointsAnnotation)} == 'https')`,
    message:
      `this Ingress would be public; give it the annotations "${middlewaresAnnotation}: home@file" and ` +
      `"${entryPointsAnnotation}: https", or else "${audienceAnnotation}: internet"`,
  },
];

/**
 * Kubernetes 1.35 has no policies that mutate, so there it refuses an Ingress that has not chosen.
 * @param publicCharts as in `OwnIngresses`
 */
export function renderPrivacyPolicy(kubernetesVersion: string, publicCharts: readonly string[]) {
  const common = {
    failurePolicy: "Fail",
    matchConstraints: {
      resourceRules: [
        {
          apiGroups: ["networking.k8s.io"],
          apiVersions: ["v1"],
          operations: ["CREATE", "UPDATE"],
          resources: ["ingresses"],
        },
      ],
    },
    matchConditions: [
      { name: "foreign", expression: `request.namespace != '${traefik}'` },
      {
        name: "served",
        expression: `object.spec.?ingressClassName.orValue(${annotation(legacyClassAnnotation)}) == '${traefik}'`,
      },
    ],
    variables: variablesOf(publicCharts),
  };
  const binding = { policyName: metadata.name };
  const [kind, spec, bindingSpec] = lt(kubernetesVersion, "1.36.0")
    ? [
        "ValidatingAdmissionPolicy",
        { ...common, validations },
        { ...binding, validationActions: ["Deny"] },
      ]
    : [
        "MutatingAdmissionPolicy",
        { ...common, reinvocationPolicy: "IfNeeded", mutations },
        binding,
      ];
  return [
    { apiVersion, kind, metadata, spec },
    { apiVersion, kind: `${kind}Binding`, metadata, spec: bindingSpec },
  ];
}
