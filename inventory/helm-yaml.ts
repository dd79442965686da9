import type { Tags } from "yaml";

const withoutTimes = (tags: Tags): Tags =>
  tags.filter(
    (tag) =>
      typeof tag === "string" ||
      !(tag.tag === "tag:yaml.org,2002:timestamp" || tag.format === "TIME"),
  );

/** The library takes a lone "." and "e5" for floats, which are strings for Helm. */
const withStrictFloats = (tags: Tags): Tags =>
  tags.map((tag) =>
    typeof tag !== "string" &&
    tag.tag === "tag:yaml.org,2002:float" &&
    tag.test?.test(".inf") === false
      ? { ...tag, test: new RegExp(`^(?=[-+]?\\.?\\d)${tag.test.source}`) }
      : tag,
  ) as Tags;

/**
 * Options for reading YAML as Helm does: version 1.1 (`yes` is true, 0644 is octal, the last of two
 * equal keys counts), but without timestamps and base-60 numbers.
 * @see sigs.k8s.io/yaml
 */
export const helmYaml = {
  version: "1.1",
  customTags: (tags: Tags) => withStrictFloats(withoutTimes(tags)),
  uniqueKeys: false,
  logLevel: "silent",
} as const;
