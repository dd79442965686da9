/** The site that `init` writes, with releases, in the projects that its owner could have. */
import { cpSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { projectFiles, type siteFiles } from "../../commands/init/files";
import { mosquitto } from "../../test/lab/support/applications";
import { counter, labImage } from "../../test/lab/support/images";
import { declareInitSite } from "../../test/lab/support/init-site";

export const stack = "daily";

export interface Declaration {
  /** The first is `greeter`, a chart. The others are web apps with a volume, from `counter1` on. */
  readonly releases: number;
  /** A variable of the chart. */
  readonly chartGreeting: string;
  /** One of `counter1`. */
  readonly greeting: string;
  /** Whether `counter1` has its newer image. */
  readonly isUpgraded: boolean;
}

/** Two images with a shell, since the counter has only one version. */
const [oldImage, newImage] = [labImage("flannel"), mosquitto.image];

function releasesOf({ releases, chartGreeting, greeting, isUpgraded }: Declaration) {
  const page = (name: string) => ({ name, port: 8080 });
  const migrate = (image: string) => ({
    image,
    runBefore: "counter1",
    entrypoint: ["true"],
    user: 65532,
    memory: "64Mi",
  });
  const others = Array.from({ length: releases - 2 }, (_, index) => `counter${index + 2}`);
  return {
    greeter: {
      chart: "charts/greeter",
      values: { image: counter.image, greeting: chartGreeting },
    },
    counter1: {
      programs: {
        counter1: {
          ...counter,
          environment: { ...counter.environment, GREETING: greeting },
          page: page("counter1"),
        },
        migrate: migrate(isUpgraded ? newImage : oldImage),
      },
    },
    ...Object.fromEntries(others.map((name) => [name, { ...counter, page: page(name) }])),
  };
}

/** @param filesOf the function with which an earlier version writes a site */
export function declare(declaration: Declaration, filesOf?: typeof siteFiles): void {
  declareInitSite(stack, { edits: { releases: releasesOf(declaration) } }, filesOf);
}

export const addChart = (project: string) =>
  cpSync("bench/daily/chart", join(project, "charts/greeter"), { recursive: true });

/** @returns a temporary folder as `init` writes it, with this checkout as its Croft */
export function ownersProject(): string {
  const project = mkdtempSync(join(tmpdir(), "croft-bench-"));
  for (const [path, text] of Object.entries(projectFiles("*"))) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  mkdirSync(join(project, "stacks"));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(resolve("."), join(project, "node_modules/croft"));
  for (const name of ["@pulumi", "@types", "typescript"])
    symlinkSync(resolve("node_modules", name), join(project, "node_modules", name));
  addChart(project);
  return project;
}
