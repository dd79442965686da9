/** A site as `croft/testing` shows it. Pure. */
import { planExposure } from "../components/site/exposure";
import type { Exposure } from "../components/outputs";
import { chartImages } from "../components/releases/charts/images";
import type { Release } from "../components/releases/schema";
import { volumesOf } from "../components/data/volumes/model";
import {
  foreignIngresses,
  type Ingress,
  ownIngressesOf,
} from "../components/addons/web/foreign/ingresses";
import { planWeb, urlOf, type WebPlan } from "../components/addons/web/plan";
import type { Site } from "../inventory/site";
import type { Declared, DeclaredRelease, DeclaredResource } from "./testing";

export function viewOf(
  site: Site,
  resources: readonly DeclaredResource[],
): Omit<Declared, "resources"> {
  const web = planWeb(site);
  return {
    releases: Object.fromEntries(
      site.releases.map((release) => [release.name, releaseView(site, web, release)]),
    ),
    exposure: { ...planExposure(site), ...(web && exposureOfIngresses(site, resources)) },
  };
}

function releaseView(site: Site, web: WebPlan | undefined, release: Release): DeclaredRelease {
  const images = [
    ...(release.programs ?? []).map(({ image }) => image),
    ...chartImages(release).map(({ reference }) => reference),
  ];
  return {
    namespace: release.namespace,
    images: [...new Set(images.map(({ repository, tag }) => `${repository}:${tag}`))],
    volumes: volumesOf(site, release).map(({ name, coverage }) => ({ name, backup: coverage })),
    webApps: [...(web?.pages ?? []), ...(web?.ofCharts ?? [])]
      .filter((app) => app.release === release.name)
      .map((app) => ({ url: urlOf(app), from: app.from, login: app.login !== undefined })),
  };
}

function exposureOfIngresses(site: Site, resources: readonly DeclaredResource[]): Exposure {
  const ingresses = resources
    .filter(({ type }) => type === "kubernetes:networking.k8s.io/v1:Ingress")
    .map(({ name, inputs }) => ({
      ...inputs,
      metadata: { name, namespace: "default", ...(inputs["metadata"] as object) },
    }));
  const entries = foreignIngresses(ingresses satisfies Ingress[], ownIngressesOf(site))
    .filter(({ audience }) => audience === "internet")
    .flatMap(({ name, namespace, hosts, middlewares }) =>
      hosts.map(
        (host) =>
          [
            `https://${host}/`,
            { purpose: `Ingress ${namespace}/${name}`, login: middlewares.includes("login@file") },
          ] as const,
      ),
    );
  return Object.fromEntries(entries);
}
