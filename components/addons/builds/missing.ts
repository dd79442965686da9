import type { ArtifactSources } from "#artifacts/resolve";
import { taggedImage } from "#inventory/image-reference";
import type { Site } from "#inventory/site";
import { accessOf } from "#provider/access";
import type { Reader } from "#provider/kind";
import { tagsOn } from "./live/registry";
import { buildersOf, planImages } from "./plan";

/**
 * The builds that a command needs and a builder lacks, as "node1 does not have IMAGE". Offline
 * builders are not asked.
 * @param images a release's image references, by container
 */
export async function missingBuilds(
  reader: Reader,
  site: Site,
  sources: ArtifactSources,
  release: string,
  images: Readonly<Record<string, string>>,
): Promise<string[]> {
  const plans = planImages(site, sources).filter((plan) => plan.release === release);
  const missing = plans.flatMap((plan) =>
    buildersOf(site, [plan])
      .filter(({ state }) => state === "present")
      .map(async (builder) => {
        const { name, image } = plan.container;
        const tags = await tagsOn(reader, accessOf(builder), `${release}/${name}`);
        return tags.some((tag) => taggedImage({ ...image, tag }) === images[name])
          ? []
          : `${builder.name} does not have ${images[name]}`;
      }),
  );
  return (await Promise.all(missing)).flat();
}
