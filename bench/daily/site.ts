/** The site that `init` writes, with releases, in the projects that its owner could have. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { projectFiles, type siteFiles } from "../../commands/init/files";
import { counter } from "../../test/lab/support/images";
import { declareInitSite } from "../../test/lab/support/init-site";
import { newImage, oldImage } from "../../test/lab/support/versioned-book";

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

function releasesOf({ releases, chartGreeting, greeting, isUpgraded }: Declaration) {
  const page = (name: string) => ({ name, port: 8080 });
  const migrate = (image: string) => ({
    image,
    runBefore: "counter1",
    entrypoint: ["sh", "-c", "true"],
    user: 0,
    memory: "64Mi",
  });
  const others = Array.from({ length: releases - 2 }, (_, index) => `counter${index + 2}`);
  return {
    greeter: {
      namespace: "greeter",
      chart: "charts/greeter",
      values: { image: counter.image, greeting: chartGreeting },
    },
    counter1: {
      page: { ...page("counter1"), service: "counter1" },
      programs: {
        counter1: {
          ...counter,
          environment: { ...counter.environment, GREETING: greeting },
        },
        migrate: migrate(isUpgraded ? newImage : oldImage),
      },
    },
    ...Object.fromEntries(others.map((name) => [name, { ...counter, page: page(name) }])),
  };
}

/** The lab's mirror gets the images that the inventory names when the hosts are created. */
export function declareImages(): void {
  const releases = {
    older: { ...counter, image: oldImage },
    newer: { ...counter, image: newImage },
  };
  declareInitSite(stack, { edits: { releases } });
}

/** @param filesOf the function with which an earlier version writes a site */
export function declare(declaration: Declaration, filesOf: typeof siteFiles): void {
  declareInitSite(stack, { edits: { releases: releasesOf(declaration) } }, filesOf);
}

export const addChart = (project: string) =>
  cpSync("bench/daily/chart", join(project, "charts/greeter"), { recursive: true });

/** @returns a temporary folder as `init` writes it, with a copy of this build as its Croft */
export function ownersProject(): string {
  const project = mkdtempSync(join(tmpdir(), "croft-bench-"));
  for (const [path, text] of Object.entries(projectFiles("*"))) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  mkdirSync(join(project, "stacks"));
  for (const path of ["package.json", "charts", "dist", "provider/bin", "stacks", "types"])
    cpSync(path, join(project, "node_modules/croft", path), { recursive: true });
  for (const name of readdirSync("node_modules").filter((name) => !name.startsWith(".")))
    symlinkSync(resolve("node_modules", name), join(project, "node_modules", name));
  addChart(project);
  return project;
}
