import { exposedPorts } from "../ports/exposed-ports";
import { isPublicWebApp } from "../../releases/schema/page";

/**
 * Whether a release of a site or of a draft admits clients from the internet, to a web app or to an
 * exposed port, or is the tunnel's connector.
 */
export function isPublicRelease(
  web:
    (Parameters<typeof isPublicWebApp>[0] & { readonly tunnel?: string | undefined }) | undefined,
  name: string,
  release: Parameters<typeof exposedPorts>[1] & { readonly ingressFrom?: string | undefined },
  pages: readonly Parameters<typeof isPublicWebApp>[1][],
): boolean {
  return (
    web?.tunnel === name ||
    release.ingressFrom === "internet" ||
    pages.some((page) => isPublicWebApp(web, page)) ||
    exposedPorts(name, release).some(({ from }) => from === "internet")
  );
}
