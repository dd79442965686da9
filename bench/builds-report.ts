import { median, spread } from "./figures";

/** The seconds that one edit took. */
export interface Edit {
  /** Until the first new answer. */
  readonly answer: number;
  /** Until the end of `pulumi up`. */
  readonly up: number;
  /** For `buildctl build` alone. */
  readonly buildkit: number;
}

/** The report on builds. */
export function renderBuilds(machine: string, edits: readonly Edit[]): string {
  const all = (field: keyof Edit) => edits.map((edit) => edit[field]);
  const row = (title: string, field: keyof Edit) =>
    `| ${title} | ${spread(all(field))} | **${(median(all(field)) / median(all("buildkit"))).toFixed(1)}** |`;
  return `Measured by \`npm run bench -- builds\` on ${machine}.

One line of a Python web app is edited, ${edits.length} times, on a site of one node. The last four of the Dockerfile's eight steps run
again. After each \`pulumi up\`, BuildKit builds the same edit on the same host, with a running daemon and a cache of its own. Croft
also reads the site, starts BuildKit, pushes and pulls the image, and replaces the pod. The web app is requested twice a second.

| from the edited line | seconds, median (range) | relative to BuildKit |
| --- | --- | --- |
${row("to the end of `buildctl build` alone", "buildkit")}
${row("to the new answer over HTTPS", "answer")}
${row("to the end of `pulumi up --skip-preview`", "up")}
`;
}
