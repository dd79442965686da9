/**
 * What the script of a host's routes asks `ip` to do. What the kernel makes of that is shown on
 * machines.
 */
import { expect, test } from "vitest";
import { kind } from "#components/mesh/kinds/mesh-routes/kind";
import { StandInHost } from "../kubernetes/stand-in-host";
import { access } from "../../provider/support/world";

const routes = {
  access,
  network: "10.9.8.0/24",
  source: "10.9.8.1",
  carriers: ["wg0"],
  atBoot: ["wg0"],
  peers: {},
  roaming: [],
  services: "",
  exceptions: [],
};

test("a member's address is removed from another interface", async () => {
  const host = new StandInHost({ ip: 'case $* in *del*) echo "$*" >>$host/asked ;; esac' });
  const live = { ...routes, exceptions: ["10.9.8.2 dev eth0", "address 10.9.8.2/32 on lo"] };
  await kind.update(host, live, routes, ["exceptions"]);
  expect(host.text("asked")).toBe("address del 10.9.8.2/32 dev lo\n");
});

// As iproute2 6.1 prints them. Broken by: taking the second line for another route, which `ip`
// refuses to delete.
test("a route with several next hops is removed as one", async () => {
  const host = new StandInHost({
    ip: `case $* in
  *"show root"*)
    echo "10.9.8.0/24 dev wg0 scope link src 10.9.8.1 metric 100 "
    printf '10.9.8.2 metric 7 \\n\\tnexthop via 192.0.2.2 dev eth0 weight 1 \\n\\tnexthop via 192.0.2.3 dev eth0 weight 1 \\n' ;;
  *del*) echo "$*" >>$host/asked ;;
esac`,
  });
  await kind.update(host, routes, routes, ["exceptions"]);
  expect(host.text("asked")).toBe("-4 route del 10.9.8.2 metric 7\n");
});
