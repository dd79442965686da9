import fc from "fast-check";
import { expect, test } from "vitest";
import { hasVersion, isIncomparable, offersFor, type Versioned } from "../../artifacts/newer";

/** @param published separated by spaces */
function offers(name: string, current: string, published: string): string {
  const kind = /^(chart|kubernetes|containerd|ceph)$/.test(name) ? name : "image";
  const subject = { kind, source: `docker.io/library/${name}`, current } as Versioned;
  return offersFor(subject, published.split(" "))
    .map(({ version, caveat }) => (caveat ? `${version}(${caveat})` : version))
    .join(" ");
}

// prettier-ignore
test.each([
  ["the newest patch and minor release are offered", "wordpress", "6.8.1", "6.9.0 6.8.2 6.8.3 6.7.9 6.8.1 6.9 6 latest", "6.8.3 6.9.0"],
  ["numbers are not compared as text", "app", "1.9", "1.10 1.8 1.9", "1.10"],
  ["only tags of the same shape count", "drupal", "11.3-apache", "12.0-rc1-fpm 11.4-fpm 11.5 11.4.1-apache 11.6-rc1-apache 11.4-apache", "11.4-apache"],
  ["a prefix belongs to the shape", "app", "v1.2.3", "1.2.9 v1.2.4 amd64-v1.2.8", "v1.2.4"],
  ["a prefix may have a number", "app", "arm64v8-1.2.3", "arm64v8-1.2.4 arm32v7-1.2.5", "arm64v8-1.2.4"],
  ["a release candidate is no upgrade of a release", "app", "2026.2.3", "2026.3.0b1 2026.3.0-rc1 2026.3.0.dev2026", ""],
  ["the next and the last major version are offered", "nextcloud", "29.0.1", "30.0.1 30.1.0 31.0.0 32.0.2", "30.1.0(major) 32.0.2(major)"],
  ["a tag with one number has only major upgrades", "redis", "9", "8 10 10.1", "10(major)"],
  ["below 1.0, a minor version is a major one", "app", "0.9.1", "0.9.2 0.10.0 0.10.1", "0.9.2 0.10.1(major)"],
  ["a date does not follow a version", "sonarr", "4.0.14", "2021.12.16 4.0.15", "4.0.15"],
  ["a build counter counts", "sonarr", "4.0.14-ls99", "4.0.14-ls100 4.0.14-ls98", "4.0.14-ls100"],
  ["a revision may start again", "app", "1.2.3-debian-12-r9", "1.2.4-debian-12-r0", "1.2.4-debian-12-r0"],
  ["another base is another variant", "app", "1.2-alpine3.21", "1.3-alpine3.21 1.4-alpine3.22", "1.3-alpine3.21 1.4-alpine3.22(other-variant)"],
  ["a variant that is behind is not offered", "app", "1.2-php8.4", "1.3-php8.3 1.3-php8.4", "1.3-php8.4"],
  ["PostgreSQL's major versions need a dump", "postgres", "17.5", "17.6 17.7 18.0 18.1 18beta1", "17.7 18.1(dump-and-restore)"],
  ["before 10, they had two numbers", "postgres", "9.5.1", "9.5.25 9.6.24", "9.5.25 9.6.24(dump-and-restore)"],
  ["an extension's tag names PostgreSQL's version", "timescaledb", "2.17.2-pg16", "2.18.0-pg16 2.18.0-pg17", "2.18.0-pg16 2.18.0-pg17(dump-and-restore)"],
  ["it may name nothing else", "pgvector", "pg16", "pg17 0.8.0-pg17", "pg17(dump-and-restore)"],
  ["a tool for PostgreSQL has no data files", "postgres-exporter", "1.0", "2.0", "2.0(major)"],
  ["a chart's build metadata is ignored", "chart", "1.2.3+up4", "1.2.3+up5 1.2.4+up6 1.3.0-beta.1", "1.2.4+up6"],
  ["Kubernetes needs images that Croft knows", "kubernetes", "v1.35.1", "v1.35.9 v1.36.8 v1.36.9-rc.0 v1.99.0", "v1.35.9 v1.36.8 v1.99.0(newer-croft)"],
  ["the inventory takes only containerd 2", "containerd", "2.2.0", "2.2.5 2.3.8 3.0.0", "2.2.5 2.3.8 3.0.0(newer-croft)"],
  ["only Ceph's x.2 are stable", "ceph", "19.2.3", "19.2.4 19.3.0 20.2.4 21.0.0 21.1.0", "19.2.4 20.2.4(major)"],
  ["authentik skips no release", "goauthentik/server", "2026.2.1", "2026.2.3 2026.5.0 2026.5.2 2026.8.0", "2026.2.3 2026.5.2(major) 2026.8.0(major)"],
  ["Meilisearch is migrated once, to any version", "meilisearch", "v1.13.2", "v1.13.3 v1.14.0 v1.53.1", "v1.53.1(major)"],
  ["MySQL stops at its long-term releases", "mysql", "8.0", "8.1 8.3 8.4 9.0 9.5", "8.4(major) 9.5(major)"],
  ["MySQL 8.0 is one of them", "mysql", "5.7", "8.0 8.4", "8.0(major) 8.4(major)"],
  ["MongoDB stops at each series", "mongo", "7.0", "8.0 8.2 8.3", "8.0(major) 8.3(major)"],
  ["but not at a development version", "mongo", "4.0", "4.1 4.2 4.4", "4.2(major) 4.4(major)"],
  ["a tool for MongoDB has ordinary versions", "mongo-express", "1.0", "1.1", "1.1"],
  ["a commit's hash may differ", "pms-docker", "1.43.3.10861-07dfddaeb", "1.43.3.10896-cb3ebc72d 1.43.4.1-cb3ebc72d-armhf", "1.43.3.10896-cb3ebc72d"],
  ["it may have only digits", "searxng", "2026.1.9-4815162", "2026.3.2-a1b2c3d", "2026.3.2-a1b2c3d"],
  ["it has no order", "searxng", "2026.1.9-1a2b3c4", "2026.1.9-9a2b3c4", ""],
  ["a date is no hash", "app", "1.2-20260101", "1.2-20260301 1.3-a1b2c3d4", "1.2-20260301"],
  ["a build counter may follow a hash", "plex", "1.42.2.10156-f737b826c-ls290", "1.43.3.10896-cb3ebc72d-ls310", "1.43.3.10896-cb3ebc72d-ls310"],
  ["or a revision", "qbittorrent", "5.1.2-r4-ls420", "5.1.4-r0-ls425", "5.1.4-r0-ls425"],
  ["or a library's version", "qbittorrent", "5.2.0_v2.0.12-ls455", "5.2.1_v2.0.13-ls460", "5.2.1_v2.0.13-ls460"],
  ["Ubuntu's release may be joined to the version", "jellyfin", "10.11.6ubu2404-ls19", "10.11.8ubu2404-ls25 10.11.9ubu2604-ls30", "10.11.8ubu2404-ls25 10.11.9ubu2604-ls30(other-variant)"],
])("%s", (_rule, name, current, published, expected) =>
  expect(offers(name, current, published)).toBe(expected),
);

// Broken by: taking any number for the application's version, so that `update` would follow
// "alpine3.22" to a new major one.
test("a tag without the application's version is recognised", () =>
  expect(
    ["latest", "stable-alpine", "alpine3.22", "php8.3-apache", "sha-1a2b3c4"].filter(hasVersion),
  ).toEqual([]));

test("the order of a registry's list changes nothing", () => {
  const number = fc.integer({ min: 0, max: 3 });
  const tag = fc.tuple(number, number, number).map((numbers) => numbers.join("."));
  fc.assert(
    fc.property(tag, fc.array(tag), (current, tags) => {
      const reversed = [...tags].reverse();
      expect(offers("app", current, tags.join(" "))).toBe(
        offers("app", current, reversed.join(" ")),
      );
    }),
  );
});

test.each([
  ["1.2-otter-ls1", "1.2-otter-ls2 1.3-panda-ls3", true],
  ["1.2-alpine", "1.1-alpine 1.3", false],
  ["1.0.0", "1 1.0 1.0.0 latest", false],
])("%s is incomparable among %s: %s", (tag, published, expected) =>
  expect(isIncomparable(tag, published.split(" "))).toBe(expected),
);
