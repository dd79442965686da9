/** What is timed, and the least that each could take. */
import type { Declaration } from "./site";

/** Plain Pulumi, Croft's command, or a TypeScript program with `croft/sdk`. */
export type Way = "pulumi" | "croft" | "library";

export type Floor =
  | "engine's preview"
  | "engine's update"
  | "node"
  | "kubectl get"
  | "restart"
  | "borg create"
  | "borg extract";

export interface Feature {
  readonly name: string;
  readonly way: Way;
  /** The arguments of `croft`, or else a whole command. */
  readonly command: readonly string[];
  /** Their times are added. */
  readonly floors: readonly Floor[];
  /** Made before each run, with a text that no run has had. @default absent: none */
  readonly edit?: (text: string) => Partial<Declaration>;
  /** Whether `counter1` is upgraded before each run. @default absent: no */
  readonly afterUpgrade?: true;
  /** Whether it is timed only once. @default absent: no */
  readonly isSlow?: true;
  /** Whether it is timed with the last release too. @default absent: no */
  readonly isCompared?: true;
}

const preview = ["pulumi", "preview", "--non-interactive", "--expect-no-changes"];
const update = ["pulumi", "up", "--non-interactive", "--yes", "--skip-preview"];
const unchanged = { name: "preview", floors: ["engine's preview"] } as const;
const edited = {
  name: "up, one variable",
  floors: ["engine's update", "restart"],
  edit: (greeting: string) => ({ greeting }),
} as const;

const croft = (line: string, floors: readonly Floor[], more: Partial<Feature> = {}): Feature => ({
  name: line.split(" ")[0]!,
  way: "croft",
  command: line.split(" "),
  floors,
  ...more,
});

export const features: readonly Feature[] = [
  { ...unchanged, way: "pulumi", command: preview },
  { ...unchanged, way: "croft", command: ["preview", "--", "--expect-no-changes"], isSlow: true },
  { ...unchanged, way: "library", command: preview },
  { ...edited, way: "pulumi", command: update, isSlow: true },
  { ...edited, way: "croft", command: ["up", "--yes"], isSlow: true },
  { ...edited, way: "library", command: update, isSlow: true },
  croft("up counter1 --yes", edited.floors, { name: "up NAME, with a volume", edit: edited.edit }),
  croft("up greeter --yes", edited.floors, {
    name: "up NAME, a chart",
    edit: (chartGreeting) => ({ chartGreeting }),
  }),
  {
    name: "runProgram",
    way: "library",
    command: ["node", "-e", 'require("croft/testing").runProgram(process.env.PULUMI_STACK)'],
    floors: ["node"],
  },
  croft("check", ["node"], { isCompared: true }),
  croft("ps", ["kubectl get"], { isCompared: true }),
  croft("logs counter1", ["kubectl get"]),
  croft("kubectl -- get pods -A", ["kubectl get"]),
  croft("restart counter1", ["restart"], { isSlow: true }),
  croft("backup --release counter1", ["borg create"], { isSlow: true }),
  croft("restore --release counter1 --yes", ["borg extract", "restart"], { isSlow: true }),
  croft("drill counter1", ["borg extract", "restart"], { isSlow: true }),
  croft("rollback counter1 --yes", ["engine's update", "borg extract", "restart"], {
    afterUpgrade: true,
    isSlow: true,
    isCompared: true,
  }),
  croft("status", ["kubectl get"]),
];
