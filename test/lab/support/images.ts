import { parseDocument } from "yaml";
import { catalogue } from "#artifacts/catalogue";
import { eventually, type LabSite } from "./site";

/** Reference of an image that every lab has. Flannel's has a shell. */
export const labImage = (name: "visits" | "flannel") =>
  catalogue().find((row) => row.name === name)!.source;

/** A container that counts the visits to its port 8080 in a volume. */
export const counter = {
  image: labImage("visits"),
  environment: { VISITS_DIRECTORY: "/data", NODE_NAME: "an image" },
  volumes: { "/data": "1Gi" },
  memory: "64Mi",
};

/** The lab's inventory with a `web` section, and these releases after its own. */
export function withReleases(inventory: string, releases: object): string {
  const document = parseDocument(inventory);
  document.set("web", { domain: "lab.internal", certificates: "own" });
  document.deleteIn(["releases", "visits", "expose"]);
  for (const [name, release] of Object.entries(releases))
    document.setIn(
      ["releases", name],
      document.createNode(release, { aliasDuplicateObjects: false }),
    );
  return document.toString();
}

/** The first response of a web app through the lab's balancer. */
export function pageOf(site: LabSite, name: string): Promise<string> {
  const host = `${name}.lab.internal`;
  const args = [
    "-skf",
    "--max-time",
    "10",
    "--resolve",
    `${host}:443:10.77.0.10`,
    `https://${host}/`,
  ];
  return eventually(host, 300, async () => {
    const { code, stdout } = await site.run("curl", args);
    return code === 0 ? stdout : undefined;
  });
}
