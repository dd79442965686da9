/** flannel's manifests for a site. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { planCluster } from "#components/kubernetes/plan";
import { renderFlannel } from "#components/kubernetes/render-flannel";
import type { Site } from "#inventory/site";
import { smallSite } from "../../support/site";

/** Its network configuration and tolerations. */
function flannelOf(site: Site) {
  const objects = Object.fromEntries(renderFlannel(planCluster(site)!, "image"));
  const { data } = parse(objects["ConfigMap kube-flannel/kube-flannel-cfg"]!) as {
    data: Record<string, string>;
  };
  const daemons = parse(objects["DaemonSet kube-flannel/kube-flannel"]!) as {
    spec: { template: { spec: { tolerations: unknown } } };
  };
  return {
    network: JSON.parse(data["net-conf.json"]!) as unknown,
    tolerations: daemons.spec.template.spec.tolerations,
  };
}

test("flannel uses the pod network, and the mesh's MTU", () =>
  expect(flannelOf(smallSite()).network).toEqual({
    Network: "10.40.0.0/16",
    Backend: { Type: "vxlan", MTU: 1412 },
  }));

// Broken by: writing an IPv6 network to "Network", which flannel reads as IPv4.
test("with an IPv6 pod network, flannel has IPv6 enabled and IPv4 disabled", () => {
  const kubernetes = { ...smallSite().kubernetes!, podNetwork: "fd44::/56" };
  expect(flannelOf(smallSite({ kubernetes })).network).toEqual({
    EnableIPv4: false,
    EnableIPv6: true,
    IPv6Network: "fd44::/56",
    Backend: { Type: "vxlan", MTU: 1412 },
  });
});

// Broken by: tolerating only NoSchedule, as upstream does.
test("flannel tolerates every taint that an inventory may declare", () =>
  expect(flannelOf(smallSite()).tolerations).toEqual([{ operator: "Exists" }]));

test("both of flannel's containers have a memory limit", () => {
  const objects = Object.fromEntries(renderFlannel(planCluster(smallSite())!, "image"));
  const limited = [{ resources: { limits: { memory: "256Mi" } } }];
  expect(parse(objects["DaemonSet kube-flannel/kube-flannel"]!)).toMatchObject({
    spec: { template: { spec: { initContainers: limited, containers: limited } } },
  });
});
