import {
  type ChartPlace,
  type CheckContext,
  type Listener,
  tcp,
} from "../../inventory/checks/contract";
import { entryNameFindings } from "../../inventory/checks/names";
import { rolesAdvice, workerFindings } from "../../inventory/checks/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding, Path } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { chartFile, isChartUrl } from "../../inventory/published-chart";
import { isNode } from "../../inventory/site";
import { isMapping, ownValue } from "../../inventory/source";
import { command } from "../../inventory/suggest";
import type { LayerRules } from "../layer";
import { exposedPorts } from "./exposed-ports";

/** The ports of releases that the load balancers pass on, there and on every node. */
function releasesListeners({ inventory }: Draft, host: DraftHost): Listener[] {
  const taken = (where: "balancer" | "node") =>
    Object.entries(inventory.releases ?? {}).flatMap(([name, release]) =>
      tcp(`releases.${name}`, ...exposedPorts(release?.expose)[where].map(({ port }) => port)),
    );
  return [
    ...(host.roles.includes("load-balancer") ? taken("balancer") : []),
    ...(isNode(host) ? taken("node") : []),
  ];
}

function releasesFindings(draft: Draft, { chartAt }: CheckContext): Finding[] {
  const releases = Object.entries(draft.inventory.releases ?? {});
  return [
    ...entryNameFindings("releases", draft.inventory.releases, lengthReason),
    ...(releases.length === 0 ? [] : workerFindings(draft, "releases", "releases need a cluster")),
    ...releases.flatMap(([name, release]) => {
      const path: Path = ["releases", name];
      return [
        ...chartFindings(draft, release ?? {}, path, chartAt),
        ...valueFindings(release?.values ?? {}, [...path, "values"]),
        ...globalFindings(release?.values ?? {}, [...path, "values", "global"]),
      ];
    }),
    ...exposeFindings(draft),
  ];
}

/** Helm reserves ten characters of a label for what it appends. @see helm.sh, "The Chart Template Developer's Guide" */
const longestRelease = 53;

function lengthReason(name: string): string | undefined {
  return name.length > longestRelease
    ? `has ${name.length} characters, but Helm allows only ${longestRelease}; shorten it`
    : undefined;
}

function chartFindings(
  { isRefused }: Draft,
  {
    chart,
    version,
  }: { readonly chart?: string | undefined; readonly version?: string | undefined },
  release: Path,
  chartAt: (path: string) => ChartPlace,
): Finding[] {
  if (chart === undefined) return [];
  const path = [...release, "chart"];
  if (isChartUrl(chart)) {
    if (version === undefined) {
      if (isRefused([...release, "version"])) return [];
      return [{ path, reason: "is a URL, which needs a `version`; add one like `version: 1.2.3`" }];
    }
    return chartAt(chartFile({ url: chart, version })) === "chart"
      ? []
      : [
          {
            path,
            reason: `${chart} ${version} is not in the project yet; run "${command("lock")}"`,
          },
        ];
  }
  if (version !== undefined) {
    const reason = "is for charts with a URL; remove this, since the file has its own version";
    return [{ path: [...release, "version"], reason }];
  }
  const place = chartAt(chart);
  if (place === "absent") {
    return [
      {
        path,
        reason: `${shown(chart)} does not exist; write a chart's path relative to the project`,
      },
    ];
  }
  if (place === "unreadable") {
    return [
      {
        path,
        reason: `${shown(chart)} cannot be read; write a chart's path relative to the project`,
      },
    ];
  }
  return place === "chart"
    ? []
    : [
        {
          path,
          reason: `${shown(chart)} is not a chart; write the path of a folder with a Chart.yaml, or of a .tgz file`,
        },
      ];
}

/** Start of a private key in text form, of any type. @see RFC 7468; PGP's block has the same form */
const privateKey = /-----BEGIN [A-Z0-9 ]*PRIVATE KEY/;

/** Refused values. One is null: Helm reads it as "remove the chart's default", but it may be a line left empty by mistake. */
function valueFindings(value: unknown, path: Path): Finding[] {
  if (typeof value === "string" && privateKey.test(value)) {
    const reason =
      "holds a private key, which does not belong here; keep it in a Secret that you create yourself, and write its name";
    return [{ path, reason }];
  }
  if (value === null) return [{ path, reason: "is empty; write a value, or remove the line" }];
  if (typeof value === "number" && !Number.isFinite(value)) {
    return [{ path, reason: "is not a finite number; write one, or use quotes" }];
  }
  if (Number.isInteger(value) && !Number.isSafeInteger(value)) {
    return [{ path, reason: "is too large to be exact; put it in quotes" }];
  }
  const inner: [string | number, unknown][] = Array.isArray(value)
    ? value.map((item, index) => [index, item])
    : isMapping(value)
      ? Object.entries(value)
      : [];
  return inner.flatMap(([step, item]) => valueFindings(item, [...path, step]));
}

/** Croft adds the chart's digest to the chart's `global` values, so that an edited chart shows as a difference. */
function globalFindings(values: object, path: Path): Finding[] {
  const shared = ownValue(values as Record<string, unknown>, "global") ?? {};
  if (!isMapping(shared))
    return [
      { path, reason: "must be a mapping for Helm; write indented `name: value` lines below it" },
    ];
  return Object.hasOwn(shared, "chartDigest")
    ? [
        {
          path: [...path, "chartDigest"],
          reason: "Croft sets this value itself; choose another name",
        },
      ]
    : [];
}

type Releases = NonNullable<Draft["inventory"]["releases"]>;

/** Another release on port 80 that differs from this one only in its node port: one program does not speak both. */
function plainTwin(name: string, releases: Releases): string | undefined {
  const programOf = (release: Releases[string]) =>
    JSON.stringify([release?.chart, release?.version, release?.values ?? {}]).replaceAll(
      String(release?.expose?.nodePort),
      "",
    );
  const own = programOf(releases[name]);
  return Object.keys(releases).find((other) => {
    const { port, tlsNodePort } = releases[other]?.expose ?? {};
    return port === 80 && tlsNodePort === undefined && programOf(releases[other]) === own;
  });
}

function exposeFindings(draft: Draft): Finding[] {
  const { inventory, hosts, rolesKnown } = draft;
  // Then `expose` is a fault as a whole, which the checks of `web` report.
  if ("web" in inventory) return [];
  const balanced = hosts.some(({ roles }) => roles.includes("load-balancer"));
  const users = { balancer: new Map<number, string>(), node: new Map<number, string>() };
  return Object.entries(inventory.releases ?? {}).flatMap(([name, release]) => {
    const path: Path = ["releases", name, "expose"];
    const expose = release?.expose;
    if (expose === undefined) return [];
    const findings: Finding[] = [];
    // A balancer would be of no use to a port that was refused.
    if (rolesKnown && !balanced && expose.port !== undefined) {
      const advice = rolesAdvice(draft, ["load-balancer"], (host) => !isNode(host));
      const reason = `no host has the role load-balancer, which this needs; give it to one: ${advice}, or remove this`;
      findings.push({ path, reason });
    }
    const plain = expose.port === 443 && plainTwin(name, inventory.releases ?? {});
    if (plain) {
      const reason =
        `passes TLS through, but releases.${plain} answers with plain HTTP from the same chart; ` +
        "write a `page` for each of them in place of `expose`, and a `web` section";
      findings.push({ path: [...path, "port"], reason });
    }
    const ports = exposedPorts(expose);
    for (const where of ["balancer", "node"] as const) {
      for (const { field, port } of ports[where]) {
        const other = users[where].get(port);
        if (other === undefined) users[where].set(port, name);
        else {
          const reason =
            port === 443 && other === name
              ? `is for port 443 beside port 80; ${users.balancer.has(80) ? "" : "write port: 80, or "}remove this`
              : where === "node"
                ? `${port} is already used by releases.${other}; write another`
                : `${port} is already used by releases.${other}; write a \`page\` for each of them in place of \`expose\`, and a \`web\` section`;
          findings.push({ path: [...path, field], reason });
        }
      }
    }
    return findings;
  });
}

export const releasesRules: LayerRules = {
  findings: releasesFindings,
  listeners: releasesListeners,
};
