import type { Draft } from "../../inventory/draft";
import type { Finding, Path } from "../../inventory/fault";
import { isMapping } from "../../inventory/is-mapping";
import { shown } from "../../inventory/one-line";
import { chartFile, isChartUrl } from "../../inventory/published-chart";
import { ownValue } from "../../inventory/source";
import { command } from "../../inventory/suggest";
import type { ChartPlace, ValidationContext } from "../../inventory/validate/contract";
import { entryNameFindings } from "../../inventory/validate/names";
import { workerFindings } from "../../inventory/validate/roles";
import { containerFindings } from "./validate/containers";
import { type DraftRelease, found } from "./validate/drafts";
import { orderFindings } from "./validate/order";
import { longestRelease, privateKey } from "./validate/secrets";

export function releasesFindings(draft: Draft, { chartAt }: ValidationContext): Finding[] {
  const releases = Object.entries(draft.inventory.releases ?? {});
  return [
    ...entryNameFindings("releases", draft.inventory.releases, lengthReason),
    ...(releases.length === 0 ? [] : workerFindings(draft, "releases", "releases need a cluster")),
    ...containerFindings(draft),
    ...orderFindings(draft),
    ...parallelFindings(draft),
    ...releases.flatMap(([name, release]) => {
      const path: Path = ["releases", name];
      return [
        ...chartFindings(draft, release ?? {}, path, chartAt),
        ...settingFindings(draft, release ?? {}, path),
        ...valueFindings(release?.values ?? {}, [...path, "values"]),
        ...globalFindings(release?.values ?? {}, [...path, "values", "global"]),
      ];
    }),
  ];
}

/** A chart may need what another installs, such as CRDs, and does not declare that. */
function parallelFindings({
  inventory: { kubernetes, releases = {} },
  hasRefused,
}: Draft): Finding[] {
  return found(
    ["kubernetes", "parallelReleases"],
    kubernetes !== undefined &&
      kubernetes.parallelReleases === undefined &&
      !hasRefused(["kubernetes"]) &&
      Object.values(releases).some((release) => release?.chart !== undefined) &&
      "is missing; write a line like `parallelReleases: 2`. Releases do not wait for each other, so give `after` to each that needs " +
        "the CRDs or the storage of a chart",
  );
}

function settingFindings(
  { inventory, isRefused }: Draft,
  { chart, ingressFrom, metrics, prerender }: DraftRelease,
  path: Path,
): Finding[] {
  if (chart === undefined)
    return found(
      [...path, "metrics", "service"],
      metrics?.service &&
        !isRefused([...path, "chart"]) &&
        "is for releases with a `chart`; remove this",
    );
  const isServed = inventory.web !== undefined || isRefused(["web"]);
  return [
    ...found(
      [...path, "ingressFrom"],
      ingressFrom && !isServed && "has no effect without a `web` section; add that, or remove this",
    ),
    ...found(
      [...path, "metrics"],
      metrics &&
        prerender === false &&
        "needs the rendered chart, which `prerender: false` rules out; remove this",
    ),
  ];
}

function lengthReason(name: string): string | undefined {
  return name.length > longestRelease
    ? `has ${name.length} characters, but Helm allows only ${longestRelease}; shorten it`
    : undefined;
}

function chartFindings(
  { isRefused }: Draft,
  { chart, version, values, valuesFiles }: DraftRelease,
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
  const place = chartAt(chart);
  if (version !== undefined && place === "absent" && /^[\w-]+\/[\w-]+$/.test(chart)) {
    const reason = `${chart} is not in the project, and the names of \`helm repo add\` are unknown here; write the repository's URL and the chart's name, like https://charts.example.org/wiki`;
    return [{ path, reason }];
  }
  if (version !== undefined) {
    const reason = "is for charts with a URL; remove this, since the file has its own version";
    return [{ path: [...release, "version"], reason }];
  }
  if (place === "manifests")
    return found(
      [...release, valuesFiles ? "valuesFiles" : "values"],
      values && `${chart} has no Chart.yaml, and plain manifests take no values; remove this`,
    );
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
          reason: `${shown(chart)} is not a chart; write the path of a folder with a Chart.yaml or with manifests, or of a .tgz file`,
        },
      ];
}

function valueFindings(value: unknown, path: Path): Finding[] {
  if (typeof value === "string" && privateKey.test(value)) {
    const reason =
      "holds a private key, which does not belong here; keep it in a Secret that you create yourself, and write its name";
    return [{ path, reason }];
  }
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

/**
 * Croft adds the chart's digest to the chart's `global` values, so that an edited chart shows as a
 * difference.
 */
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
