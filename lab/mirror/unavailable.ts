/**
 * Finds what an inventory needs and this workstation cannot have, before anything is built for it.
 */
import { catalogue } from "../../artifacts/catalogue";
import { statedIn, versionsOf } from "../../artifacts/stated";
import type { Upstream } from "../../artifacts/upstream";
import { startPageImage, versions } from "../../artifacts/versions";
import { ports } from "../../components/common/metrics-ports";
import { grafanaRepository } from "../../components/addons/monitoring/render-grafana";
import { chartImages } from "../../components/releases/charts/images";
import { renderedChartsIn } from "../../components/releases/charts/lock";
import { type ImageReference, taggedImage } from "../../inventory/image-reference";
import { valueAt } from "../../inventory/source";
import type { Unavailable } from "../../inventory/twin/substitutes";
import { applicationRecipe } from "./images/applications/recipes";
import { storedDigest } from "./registry";

type Sites = Pick<Upstream, "answers">;

/** @param inventory as parsed from YAML; it may have faults */
export async function findUnavailable(
  inventory: unknown,
  project: string,
  upstream: Sites,
): Promise<Unavailable> {
  const images = new Map<string, string>();
  for (const image of versionsOf(statedIn(inventory)).images ?? [])
    if (!(await isAvailable(image, upstream)))
      images.set(taggedImage(image), taggedImage(startPageImage));

  const charts = new Set<string>();
  for (const release of renderedChartsIn(inventory, project))
    for (const { reference, runsInUpgrade } of chartImages(release))
      if (runsInUpgrade && !(await isAvailable(reference, upstream))) charts.add(release.name);

  const lacksGrafana =
    valueAt(inventory, ["monitoring", "grafana"]) === true &&
    !(await upstream.answers(grafanaRepository));
  const nfsHost = String(valueAt(inventory, ["nfs", "host"]));
  return {
    ...(images.size > 0 && { images: Object.fromEntries(images) }),
    ...(charts.size > 0 && { charts: [...charts] }),
    ...(lacksGrafana && { grafana: { port: ports.grafana } }),
    // Even if the workstation's kernel has the server, a container's root filesystem cannot be
    // exported.
    ...(valueAt(inventory, ["hosts", nfsHost]) !== undefined && { nfsServer: true }),
  };
}

/**
 * An image that its registry does not know counts as available, so that a mistyped name fails as it
 * would on the site.
 */
async function isAvailable(image: ImageReference, upstream: Sites): Promise<boolean> {
  const source = taggedImage(image);
  const [registry, ...inRegistry] = source.split("/");
  const isInLab =
    applicationRecipe(source) !== undefined ||
    storedDigest(inRegistry.join("/")) !== undefined ||
    catalogue(versions).some((row) => row.source === source);
  // No copy or substitute has the digest that an inventory states, so the hosts must get such an
  // image themselves.
  if (isInLab && image.sha256 === undefined) return true;
  return (
    (await upstream.answers(`https://${registry}/`)) ||
    // A registry at home may have no certificate.
    (registry!.includes(":") && upstream.answers(`http://${registry}/`))
  );
}
