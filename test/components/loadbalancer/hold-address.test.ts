/** Which interface gets the virtual IP. The routes are as iproute2 6.1 prints them. */
import { expect, test } from "vitest";
import { renderKeepalived } from "#components/loadbalancer/render-keepalived";
import { access } from "../../provider/support/world";
import { StandInHost } from "../kubernetes/stand-in-host";

const { files } = renderKeepalived("192.168.1.5");
const script = files["/usr/local/lib/croft/address/hold-address.sh"]!;
const wifi = "192.168.1.0/24 dev wlan0 proto kernel src 192.168.1.22 metric 600";
const cable = "192.168.1.0/24 dev eth0 proto kernel src 192.168.1.21 metric 100";

test.each([
  ["the cable beside Wi-Fi", [cable, wifi], "eth0"],
  ["Wi-Fi beside a cable that is pulled", [`${cable} linkdown`, wifi], "wlan0"],
  ["the most specific network", [wifi, "192.168.0.0/16 dev tun0", "default dev ppp0"], "wlan0"],
  ["a route without a metric", ["192.168.1.0/24 dev br0 proto kernel", cable], "br0"],
])("the address is held on %s", async (_, routes, expected) => {
  const host = new StandInHost(
    {
      ip: `echo '${routes.join("\n")}'`,
      keepalived: "cat $host/croft-address.conf",
      hold: script.replaceAll("/run/", "$host/"),
    },
    { "bin/keepalived.conf": "@INTERFACE@" },
  );
  expect((await host.probe(access, { text: "hold 192.168.1.5" })).stdout).toBe(expected);
});
