/**
 * How Linux is configured so that a machine wakes, with a stand-in for ethtool. No real card has
 * woken one.
 */
import { expect, test } from "vitest";
import { POWER_OFF, shutDown } from "#components/addons/power/switch";
import { prepareHost } from "#components/host/layer";
import { ALLOW_WAKING } from "#components/host/wake-on-lan";
import { wakeOnLan } from "#devices/switches";
import { host, smallSite } from "../../support/site";
import { access } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";

const mac = "8c:ec:4b:00:1a:2f";
const other = "8c:ec:4b:00:1a:30";

/** Only eno1 can wake the machine. */
const ethtool = `case $* in
  -P*) echo "Permanent address: $(cat "$host/net/$2/permanent" || echo not set)" ;;
  "-s eno1 wol g") printf g >"$host/wol" ;;
  -s*) echo "netlink error: Operation not supported" >&2; exit 75 ;;
  eno1) printf '\\tSupports Wake-on: pumbg\\n\\tWake-on: %s\\n' "$(cat "$host/wol")" ;;
esac`;

const byHand = "off, but may have to be switched on by hand:";

test.each<[string, Record<string, string>, string, string]>([
  ["a card in a bridge", { "net/br0/address": mac, "net/eno1/address": mac }, "g", "off"],
  ["a card in a bond", { "net/eno1/address": other, "net/eno1/permanent": mac }, "g", "off"],
  [
    "a card that cannot wake it",
    { "net/eth0/address": mac },
    "d",
    `${byHand} \`ethtool -s eth0 wol g\` fails there`,
  ],
  [
    "another card",
    { "net/eno1/address": other },
    "d",
    `${byHand} none of its network cards has the address ${mac.toUpperCase()}`,
  ],
])("a machine with %s shuts down", async (_, cards, mode, said) => {
  const machine = new StandInHost({ ethtool }, { wol: "d", ...cards });
  const powerOff = { text: "true" };
  let modeAtEnd: string | undefined;
  const result = await shutDown({
    access: access("media"),
    session: {
      run(at, script) {
        if (script.text !== POWER_OFF) return machine.run(at, script);
        modeAtEnd = machine.text("wol");
        return machine.run(at, powerOff);
      },
    },
    found: wakeOnLan("127.0.0.1", mac.toUpperCase()),
    standing: () => Promise.resolve("silent"),
    askByHand: () => undefined,
    pause: () => Promise.resolve(),
  });
  expect([modeAtEnd, result]).toEqual([mode, said]);
});

test("only a host that is woken this way gets ethtool, and a unit that runs at boot", () => {
  const plain = host("media", 1, []);
  const power = { kind: "wake-on-lan", address: "192.0.2.255", mac } as const;
  expect(JSON.stringify(prepareHost(smallSite(), plain))).not.toContain("ethtool");
  const { packages, files } = prepareHost(smallSite(), { ...plain, power });
  const script = "/usr/local/lib/croft/wake-on-lan.sh";
  expect(packages).toContain("ethtool");
  expect(files).toMatchObject({
    [script]: ALLOW_WAKING,
    "/etc/systemd/system/croft-wake-on-lan.service": expect.stringContaining(
      `mac=${mac}\nExecStart=/bin/sh ${script}\nExecStop=/bin/sh ${script}\n`,
    ),
    "/etc/systemd/system/multi-user.target.d/50-croft-wake-on-lan.conf":
      "[Unit]\nWants=croft-wake-on-lan.service\n",
  });
});
