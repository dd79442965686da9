import { nodeScript } from "../../components/kubernetes/live/shell";
import { pageUrl } from "../../components/loadbalancer/plan";
import { ask } from "../../devices/http";
import { type Site, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";

/** Fails unless the API server of this control plane is ready. */
const ASK_READY = nodeScript("on_node; kubectl get --raw /readyz >/dev/null");

/** What shows that the site works: its page, or else the API of its cluster. */
export function frontOf(site: Site): string {
  return pageUrl(site) ?? "the cluster's API";
}

/** Whether that answers now. */
export async function isServed({ site, session }: SiteContext): Promise<boolean> {
  const page = pageUrl(site);
  const asked =
    page === undefined
      ? withRole(site, "control-plane").map((host) =>
          session.run(accessOf(host), { text: ASK_READY }),
        )
      : [ask(page)];
  return Promise.any(asked).then(
    () => true,
    () => false,
  );
}
