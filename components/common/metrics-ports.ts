import type { Host } from "../../inventory/site";
import { bracketed } from "../../provider/text";

/**
 * Ports in the mesh, and Grafana's, which is open at home too. Except for the balancers' and those
 * of Croft's exporters, they are the daemons' own defaults.
 */
export const ports = {
  prometheus: 9090,
  alertmanager: 9093,
  exporter: 9100,
  balancer: 8405,
  etcd: 2381,
  ceph: 9283,
  kubelet: 10250,
  power: 9101,
  pods: 9102,
  grafana: 3000,
  probe: 9115,
  logsIntake: 9429,
};

/** Ports on the monitoring host's loopback interface. */
export const localPorts = {
  targets: 9103,
  alertProxy: 9104,
  testAlertmanager: 9105,
  logs: 9428,
};

/** A host's mesh address with a port. */
export function inMesh({ meshAddress }: Host, port: number): string {
  return `${bracketed(meshAddress)}:${port}`;
}
