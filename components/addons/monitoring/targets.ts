import type { Site } from "#inventory/site";
import { shellFile } from "#provider/shell-file";
import { localPorts } from "../../common/metrics-ports";
import { podLabels } from "../../releases/containers/containers";
import type { Daemon } from "./daemons";
import { podsSettings } from "./pods";

/** A container with `metrics`, or the pods of a chart's Service, whose name is then `container`. */
export interface ScrapedContainer {
  readonly release: string;
  readonly container: string;
  readonly namespace: string;
  /** The labels of its pods. */
  readonly selector: Readonly<Record<string, string>>;
  /** A Service may name it. */
  readonly port: number | string;
  readonly path: string;
}

export function scrapedContainers({ releases }: Site): ScrapedContainer[] {
  const ofImages = releases.flatMap(({ name: release, namespace, programs = [] }) =>
    programs.flatMap((container) =>
      container.metrics === undefined
        ? []
        : {
            release,
            container: container.name,
            namespace,
            selector: podLabels(release, container),
            ...container.metrics,
          },
    ),
  );
  const ofCharts = releases.flatMap(({ name: release, namespace, metrics, rendering }) => {
    const service = rendering?.facts?.services.find(({ name }) => name === metrics?.service);
    const port = service?.ports.find((port) => port.port === metrics!.port)?.target;
    return port === undefined
      ? []
      : {
          release,
          container: service!.name,
          namespace,
          selector: service!.selector,
          port,
          path: metrics!.path,
        };
  });
  return [...ofImages, ...ofCharts];
}

/** Beside pods.py, which it imports. */
const script = "/usr/local/lib/croft/targets.py";
const settings = "/etc/prometheus/croft/targets.json";

const unitText = `[Unit]
Description=Pods with metrics for Prometheus

[Service]
User=prometheus
NoNewPrivileges=yes
ExecStart=/usr/bin/python3 -B ${script} ${podsSettings} ${settings}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/**
 * Tells Prometheus which pods to scrape; none on a site without `metrics`. Debian's Prometheus is
 * built without Kubernetes service discovery.
 * @param podsFiles those of the pod exporter, which it reads too
 */
export function targetDiscovery(site: Site, podsFiles: Daemon["files"]): Daemon[] {
  const containers = scrapedContainers(site);
  if (containers.length === 0) return [];
  const files = {
    [script]: shellFile(__dirname, "targets.py"),
    [settings]: `${JSON.stringify({ port: localPorts.targets, containers }, null, 2)}\n`,
    [podsSettings]: podsFiles[podsSettings]!,
  };
  return [{ name: "croft-targets", unitText, files }];
}
