import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { isRegistry } from "#inventory/image-reference";
import type { Layer } from "../../layer";
import { registriesSection } from "./schema";

function hostReason(written: string): string | undefined {
  const bare = written
    .toLowerCase()
    .replace(/^\w+:\/\/|\/.*/g, "")
    .replace(/^(index|registry-1|hub)\.docker\.(io|com)$/, "docker.io");
  if (!isRegistry(bare))
    return "is not the host of a registry; rename it to one like ghcr.io or nas:5000";
  return bare === written ? undefined : `is not the host as images name it; rename it to ${bare}`;
}

const registriesFindings = ({ inventory }: Draft): Finding[] =>
  Object.keys(inventory.registries ?? {}).flatMap((host): Finding[] => {
    const reason = hostReason(host);
    return reason === undefined ? [] : [{ path: ["registries", host], reason }];
  });

export const registriesLayer: Layer = {
  section: registriesSection,
  findings: registriesFindings,
  secrets: {
    "registryPassword.HOST":
      "Password or access token of a [private registry](../guides/applications.md#private-registries).",
  },
};
