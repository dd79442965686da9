import { z } from "zod";
import { shown } from "#inventory/one-line";
import { text } from "#inventory/schema/texts";
import { numberOrText, secondsOf } from "./quantities";

/** The timeout of a `healthcheck`, which is Docker's default. */
export const checkSeconds = 30;

const request = z.strictObject({
  path: text((value) =>
    /^\/(?!\/)([\w.~/?&=:@+,;-]|%[\da-f]{2})*$/i.test(value)
      ? undefined
      : `${shown(value)} is not the path of a URL; write one like /health`,
  )
    .describe(
      "Path of the HTTP GET request, which may have a query. A status from 200 to 399 passes.",
    )
    .meta({ examples: ["/health"] }),
  port: z
    .int()
    .min(1)
    .max(65535)
    .optional()
    .describe(
      "The container's HTTP port. The default is the port of `page`, or else the first TCP port.",
    )
    .meta({ examples: [8080] }),
});

/** The fields that decide a container's probes. */
export const probeFields = {
  healthcheck: z
    .union(
      [z.array(z.string()).min(1, { error: "is empty; remove it" }), request, z.literal("none")],
      {
        error:
          "is not a command, an HTTP request or `none`; write one like [redis-cli, ping] or { path: /health, port: 8080 }",
      },
    )
    .optional()
    .describe(
      "Readiness probe, every 10 s with a timeout of 30 s: a command, or an HTTP request like `{ path: /health, " +
        "port: 8080 }`. By default, the port of `page`, or else the first TCP port, must accept connections. Only " +
        "a ready container gets traffic. `none`, which a chart takes too, also skips the check of its web app.",
    )
    .meta({ examples: [["redis-cli", "ping"]] }),
  liveness: numberOrText(
    (value) => secondsOf(value) >= checkSeconds && secondsOf(value) <= 86_400,
    `is not a duration between ${checkSeconds} seconds and a day; write one like 2m`,
  )
    .optional()
    .describe(
      "Restarts the container when its `healthcheck` has passed once, and then fails for this long. Allow more " +
        "than any migration takes. By default, nothing restarts.",
    )
    .meta({ examples: ["2m"] }),
};
