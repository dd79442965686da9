/** What only looks like a secret, and the real secrets that are closest to it. */
import { expect, test } from "vitest";
import { alone, plain } from "../../support/compose";

const running = (line: string) => {
  const written = JSON.stringify(line.split("$").join("$$"));
  return alone(`command: [sh, -c, ${written}], healthcheck: { test: ${written} }`).release;
};

test.each([
  'exec redis-server --requirepass "${CACHE_PASSWORD:?missing}"',
  'redis-server ${PASSWORD:+--requirepass "$PASSWORD"}',
  'redis-cli -a "${PASSWORD:-}" ping',
  "mariadb-admin -p$MYSQL_ROOT_PASSWORD ping",
  "psql postgres://me:${DB_PASSWORD}@db/x",
  "valkey-cli ping",
  "valkey-server /a/valkey.conf",
  "serve --rpckey=/app/rpc.key --password_env=PW",
])("%s stays a command and a health check", (line) =>
  expect(running(line)).toEqual({
    ...plain,
    command: ["sh", "-c", line],
    healthcheck: ["/bin/sh", "-c", line],
  }),
);

test.each([
  'redis-server --requirepass "${PASSWORD:-hush}"',
  "redis-server ${LOCKED:+--requirepass hush}",
  "valkey-server --requirepass hush",
  "valkey-cli -a hush ping",
  "psql postgres://$USER:hush@db/x",
  '$PASSWORD = "hush";',
  "set $SECRET hush;",
])("%s is kept out of the inventory", (line) =>
  expect(running(line)).toEqual({ ...plain, replicas: 0 }),
);

test("settings and files that only have such a name are not secrets", () =>
  expect(
    alone(
      "environment: [VALKEY_URL=redis://a, TOKEN_LIFETIME=2880, OIDC_USERNAME_CLAIM=mail, VALKEY_PASSWORD=hush], volumes: [./valkey.conf:/valkey.conf]",
      { "valkey.conf": "port 1" },
    ).secrets,
  ).toEqual({ "valkey-password": "hush" }));
