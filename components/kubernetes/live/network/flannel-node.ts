import ipaddr from "ipaddr.js";
import { rows, wordAndRest } from "#provider/text";
import { type Fields, fieldsOf } from "../api/fields";

/**
 * With these annotations of its Node object, flannel tells the other nodes how to reach a node's
 * pods. It writes them when it starts and never checks them again.
 * @see flannel, "Annotations" of its Kubernetes subnet manager
 */
const prefix = "flannel.alpha.coreos.com/";

/**
 * What a node has to announce to the others, by annotation; nothing while it has no flannel
 * interface.
 * @param interfaces one "flannel.1 2a:80:91:c2:b6:2e" per line; the number is the virtual network's
 * (VNI)
 * @param address by which others reach the node
 */
export function announcementOf(interfaces: string | undefined, address: string) {
  const six = ipaddr.parse(address).kind() === "ipv6";
  const own = rows(interfaces)
    .map(wordAndRest)
    .find(([name]) => name.startsWith("flannel-v6.") === six);
  if (own === undefined) return {};
  const [name, VtepMAC] = own;
  const data = JSON.stringify({ VNI: Number(name.slice(name.indexOf(".") + 1)), VtepMAC });
  const announced: Record<string, string> = {
    "backend-type": "vxlan",
    "kube-subnet-manager": "true",
    [six ? "public-ipv6" : "public-ip"]: address,
    [six ? "backend-v6-data" : "backend-data"]: data,
  };
  return Object.fromEntries(Object.entries(announced).map(([key, value]) => [prefix + key, value]));
}

/** Describes the first wrong flannel annotation of a node; undefined if all are right. */
export function wrongAnnotation(
  annotations: Readonly<Record<string, string>>,
  announcement: Readonly<Record<string, string>>,
): string | undefined {
  const wrong = Object.entries(announcement).find(
    ([key, wanted]) => !sameValue(annotations[key], wanted),
  );
  if (wrong === undefined) return undefined;
  const [key, wanted] = wrong;
  const announced = annotations[key] ?? "nothing";
  return `[the node announces ${key.slice(prefix.length)} ${announced}, not ${wanted}]`;
}

/**
 * An address can be written in several ways, and other versions of flannel add fields to the data.
 */
function sameValue(announced: string | undefined, wanted: string): boolean {
  if (announced === undefined) return false;
  if (wanted.startsWith("{")) {
    const [live, own] = [dataOf(announced), dataOf(wanted)];
    return Object.keys(own).every((key) => String(live[key]).toLowerCase() === String(own[key]));
  }
  if (ipaddr.isValid(announced) && ipaddr.isValid(wanted))
    return (
      ipaddr.parse(announced).toNormalizedString() === ipaddr.parse(wanted).toNormalizedString()
    );
  return announced === wanted;
}

function dataOf(json: string): Fields {
  try {
    return fieldsOf(JSON.parse(json));
  } catch {
    return {};
  }
}
