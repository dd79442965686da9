import type { Reader, Session } from "#provider/kind";
import { addonsStatus, restoreAddons } from "#components/kubernetes/live/addons/addons";
import type { Dns } from "#components/kubernetes/live/addons/dns";
import { access } from "./fake-session";

/** The cluster's DNS as kubeadm creates it. */
const dns: Dns = { corefile: "", dnsHosts: 1 };

/** What a cluster whose only control plane is `a` reports about kubeadm's addons. */
export const addonsOfA = async (reader: Reader) =>
  (await addonsStatus(reader, [access("a")], dns)).addons;

export const restoreAddonsOfA = (session: Session) =>
  restoreAddons(session, [{ access: access("a"), configuration: "" }], dns);
