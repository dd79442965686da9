/** A Helm chart that a registry or a repository publishes. */
export interface PublishedChart {
  /**
   * "oci://registry.example.org/charts/wiki", or a repository's URL and the chart's name:
   * "https://charts.example.org/wiki".
   */
  readonly url: string;
  /** "1.2.3" */
  readonly version: string;
}

export const chartVersionPattern = /^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/;

/** The chart's name in lock files, and its place on a mirror: the URL without its scheme. */
export function chartName({ url }: Pick<PublishedChart, "url">): string {
  return url.replace(/^\w+:\/\//, "");
}

/** The file in which `npx croft lock` keeps the chart, relative to the project. */
export function chartFile(chart: PublishedChart): string {
  return `artifacts/charts/${chartName(chart)}-${chart.version}.tgz`;
}

export function isChartUrl(chart: string): boolean {
  return /^[a-z][a-z0-9+.-]*:\/\//i.test(chart);
}
