import { readFileSync } from "node:fs";
import { parse, stringify } from "yaml";

interface Rules {
  readonly groups: { rules: { annotations?: { description?: string } }[] }[];
}

/**
 * The two files for `promtool test rules tests.yml`, about the alerts that all sites have. promtool
 * compares every annotation, so the rules lose each description without a template: a test could
 * only copy it.
 */
export function commonAlertTests(rules: string): Record<"rules.yml" | "tests.yml", string> {
  const parsed = parse(rules) as Rules;
  for (const { annotations } of parsed.groups.flatMap((group) => group.rules))
    if (!annotations?.description?.includes("{{")) delete annotations?.description;
  return {
    "rules.yml": stringify(parsed),
    "tests.yml": readFileSync("test/lab/support/alerts.yml", "utf8"),
  };
}
