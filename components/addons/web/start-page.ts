import { Deployment } from "@pulumi/kubernetes/apps/v1/deployment";
import { Service } from "@pulumi/kubernetes/core/v1/service";
import { Ingress } from "@pulumi/kubernetes/networking/v1/ingress";
import * as pulumi from "@pulumi/pulumi";
import { lockedImage } from "#artifacts/images";
import type { ArtifactSources } from "#artifacts/resolve";
import { startPageImage } from "#artifacts/versions";
import { taggedImage } from "#inventory/image-reference";
import type { Site } from "#inventory/site";
import { withoutStatus } from "../../kubernetes/workload-options";
import type { WebAppPlan } from "./plan";
import { priorityOf } from "./priority";
import { renderIngress, startPageId, traefik } from "./render";
import { certificateFile, renderStartPage } from "./render-start-page";

/**
 * Creates the Deployment, Service and Ingress of the start page.
 * @param authority the root certificate of the site's own CA
 */
export function startPage(
  name: string,
  { site, artifacts }: { readonly site: Site; readonly artifacts: ArtifactSources },
  authority: pulumi.Output<string> | undefined,
  opts: pulumi.CustomResourceOptions,
): void {
  const image = `${taggedImage(startPageImage)}@sha256:${lockedImage(artifacts, startPageImage)[0]!.sha256}`;
  const files = pulumi.output(authority).apply((pem) => startPageFiles(site, pem));
  const objects = renderStartServer(site, image, files);
  const deployment = new Deployment(name, objects.deployment, { ...opts, ...withoutStatus });
  const service = new Service(name, objects.service, { ...opts, dependsOn: [deployment] });
  new Ingress(name, objects.ingress, { ...opts, dependsOn: [service] });
}

const [name, port] = ["start-page", 8080];
const metadata = { name, namespace: traefik };
const labels = { "app.kubernetes.io/name": name };

/**
 * The files that it serves, by name. Phones offer to install a certificate only if it has this
 * media type.
 */
const startPageFiles = (site: Site, authority?: string): Record<string, string> => ({
  "index.html": renderStartPage(site, authority),
  "httpd.conf": ".crt:application/x-x509-ca-cert\n",
  [certificateFile]: authority ?? "",
});

/**
 * BusyBox's httpd with the start page. The files are annotations of its pod, so a change has
 * arrived when `pulumi up` ends. The kubelet would take a minute or two to refresh a ConfigMap.
 * @param annotations the `startPageFiles`
 */
export function renderStartServer<Files>(site: Site, image: string, annotations: Files) {
  const route = { host: site.web!.domain, from: "home" } as const;
  const app: WebAppPlan = {
    ...route,
    ...{ id: startPageId, release: name, namespace: traefik, service: name, port },
    priority: priorityOf(route, [route]),
    at: "web.startPage",
  };
  const items = Object.keys(startPageFiles(site)).map((path) => ({
    path,
    fieldRef: { fieldPath: `metadata.annotations['${path}']`, apiVersion: "v1" },
  }));
  const container = {
    name: "httpd",
    image,
    command: ["httpd", "-f", "-p", String(port), "-h", "/www", "-c", "/www/httpd.conf"],
    readinessProbe: { tcpSocket: { port } },
    volumeMounts: [{ name: "www", mountPath: "/www" }],
    resources: { requests: { memory: "16Mi" }, limits: { memory: "32Mi" } },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
  };
  const spec = {
    nodeSelector: { "node-role.kubernetes.io/worker": "" },
    automountServiceAccountToken: false,
    // As the first process, it ignores SIGTERM.
    terminationGracePeriodSeconds: 3,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 65532,
      runAsGroup: 65532,
      seccompProfile: { type: "RuntimeDefault" },
    },
    volumes: [{ name: "www", downwardAPI: { items } }],
    containers: [container],
  };
  return {
    deployment: {
      metadata,
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: { metadata: { labels, annotations }, spec },
      },
    },
    service: { metadata, spec: { selector: labels, ports: [{ port }] } },
    ingress: renderIngress(app, undefined),
  };
}
