import { shellScripts } from "#provider/shell-file";
import { askedFor, type Survey, type Topic, unknown } from "../../common/health-topic";
import { rows, words } from "#provider/text";
import { counted } from "../../common/units";
import { sharedAddressesOf } from "./plan";

const text = shellScripts(__dirname, "health.sh")("report_arp");

/** Each is a process on every host that asks. The virtual IP and those of releases come first. */
const MAX_ADDRESSES = 16;

/**
 * Whether a foreign device answers ARP for the virtual IP or a service address, and so takes a part
 * of its traffic.
 */
export const addressesTopic: Topic = {
  questions(site, host) {
    const shared = sharedAddressesOf(site);
    const vars = { addresses: shared.addresses.slice(0, MAX_ADDRESSES).join(" ") };
    return shared.hosts.includes(host) ? { arp: { text, vars } } : {};
  },

  evaluate(survey) {
    const asked = askedFor(survey, "arp");
    // The MAC of a host that has not answered would pass for a foreign one.
    const complete = asked.length > 0 && asked.every(({ facts }) => "replies" in facts);
    const { hosts, addresses: all } = sharedAddressesOf(survey.site);
    if (!complete || survey.unreachable.some(({ host }) => hosts.includes(host))) return unknown;
    const ours = ownMacs(survey);
    const foreign = asked
      .flatMap(({ facts }) => rows(facts["replies"]?.toLowerCase()))
      .filter((reply) => !ours.has(words(reply)[1]!));
    const conflicts = [...new Set(foreign)].sort().map(words);
    const checked = counted(Math.min(all.length, MAX_ADDRESSES), "shared IP");
    return {
      summary: `${checked}, ${counted(conflicts.length, "conflict")}`,
      problems: conflicts.map(([address = "", mac]) => ({
        subject: address,
        problem: `another device, ${mac}, answers ARP for this ${address === survey.site.kubernetes?.address ? "virtual IP" : "service address"}`,
        advice:
          "Give that device another address, and take this one out of the router's DHCP range.",
      })),
    };
  },
};

/**
 * A Wi-Fi bridge shows a host under its own MAC, so those by which the hosts know each other count
 * too.
 */
function ownMacs(survey: Survey): Set<string> {
  const hosts = sharedAddressesOf(survey.site).hosts.map(({ address }) => address);
  return new Set(
    askedFor(survey, "arp").flatMap(({ facts }) => [
      ...rows(facts["own"]),
      ...rows(facts["neighbours"]).flatMap((row) => {
        const [, address = "", mac = ""] = /^(\S+) .*lladdr (\S+)/.exec(row) ?? [];
        return hosts.includes(address) ? mac : [];
      }),
    ]),
  );
}
