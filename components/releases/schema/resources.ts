import { shown } from "#inventory/one-line";
import { text } from "#inventory/schema/texts";
import { numberOrText, sizeReason } from "./quantities";

export const defaultMemoryLimit = "1Gi";

/** A container's default memory request, and therefore its lowest possible limit. */
const leastMebibytes = 16;

/** The value of `memory` for a container without a limit. */
export const unlimited = "unlimited";

const memory = text((value) => {
  if (value === unlimited) return undefined;
  if (/^(none|no|off|0|unlimited)$/i.test(value))
    return `${shown(value)} is not a size; write ${unlimited}`;
  return /^\d+Mi$/.test(value) && parseInt(value) < leastMebibytes
    ? `no container starts in ${value}; write ${leastMebibytes}Mi`
    : sizeReason(value);
});

/** 1.5 or "1500m" in millicores; NaN for anything else. */
export function millicoresOf(quantity: string | number): number {
  const [, cores, millicores] = /^(?:(\d{1,3}(?:\.\d+)?)|(\d{1,6})m)$/.exec(String(quantity)) ?? [];
  return cores === undefined ? Number(millicores) : Math.round(Number(cores) * 1000);
}

const cpu = numberOrText(
  (value) => millicoresOf(value) >= 10,
  "is not a CPU limit of at least 0.01 cores; write one like 2, 0.5 or 500m",
);

/** A container's requests and limits. */
export const resourceFields = {
  memory: memory
    .optional()
    .describe("Memory limit, or `unlimited`. A container that exceeds it is killed and restarted.")
    .meta({ default: defaultMemoryLimit, examples: ["2Gi"] }),
  memoryRequest: text(sizeReason)
    .optional()
    .describe(
      "Memory that its node sets aside, twice during a rolling update. Pods that exceed their requests are " +
        "evicted first.",
    )
    .meta({ default: `${leastMebibytes}Mi`, examples: ["512Mi"] }),
  cpu: cpu
    .optional()
    .describe("CPU limit in cores or millicores. By default, there is none.")
    .meta({ examples: [1.5] }),
};
