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
      "Readiness probe, every ten seconds, instead of the check of a port: a command that runs in the container, or an HTTP " +
        "request like `{ path: /health, port: 8080 }`. The container receives traffic only while it is ready. With `none`, " +
        "it is ready as soon as it runs, and no run fails for the answer of its web app. A chart takes only `none`.",
    )
    .meta({ examples: [["redis-cli", "ping"]] }),
  liveness: numberOrText(
    (value) => secondsOf(value) >= checkSeconds && secondsOf(value) <= 86_400,
    `is not a duration between ${checkSeconds} seconds and a day; write one like 2m`,
  )
    .optional()
    .describe(
      "Restarts the container when its `healthcheck` has failed for this long. " +
        "It applies only once the check has passed, so a start may take any time. By default, a failing check restarts nothing.",
    )
    .meta({ examples: ["2m"] }),
};
