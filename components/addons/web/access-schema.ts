import { z } from "zod";
import { shown } from "#inventory/one-line";
import { dnsLabel, httpUrl, named, network, oneOf, text } from "#inventory/schema/texts";
import { audiences, loginField } from "../../releases/schema/page";

/** Who checks the logins of a site. */
export type Authentication =
  | {
      /** For HTTP basic authentication, sorted. */
      readonly users: readonly string[];
    }
  | {
      /** Of the service that is asked about each request. */
      readonly url: string;
      /** Headers of its response that the application receives. */
      readonly headers: readonly string[];
    };

/** The stack's setting with the password of one of `web.users`. */
export const userPasswordSetting = (user: string) => `webPassword.${user}`;

/** @see authelia.com, "Traefik", "authResponseHeaders" */
const autheliaHeaders = ["Remote-User", "Remote-Groups", "Remote-Email", "Remote-Name"];

const exampleService = "http://authelia.authelia.svc:9091/api/authz/forward-auth";

const headerName = text((value) =>
  /^[a-z][a-z0-9-]*$/i.test(value)
    ? undefined
    : `${shown(value)} is not the name of a header; write one like Remote-User`,
);

/** The fields of `web` that say who may visit the web apps. */
export const accessFields = {
  from: oneOf(audiences)
    .optional()
    .describe("The default for `from` in each `page` of a release. It does not apply to `pages`.")
    .meta({ default: "home", examples: ["internet"] }),
  homeNetworks: z
    .array(network("100.64.0.0/10"))
    .optional()
    .describe(
      "Further networks whose clients count as being at home, such as [Tailscale's](../guides/remote-access.md#tailscale), in CIDR notation.",
    )
    .meta({ examples: [["100.64.0.0/10"]] }),
  tunnel: dnsLabel
    .optional()
    .describe(
      "The release that is the connector of a [tunnel](../guides/publishing.md), such as cloudflared. It reaches only the routes " +
        "with `from: internet`.",
    )
    .meta({ examples: ["cloudflared"] }),
  users: z
    .array(dnsLabel)
    .min(1, { error: "is empty; remove it" })
    .optional()
    .describe(
      "Users who may pass the `login` of a web app, by HTTP basic authentication. The password of each is the stack " +
        "secret `croft:webPassword.USER`.",
    )
    .meta({ examples: [["me", "guest"]] }),
  forwardAuth: z
    .strictObject({
      url: httpUrl(exampleService, { path: true })
        .describe(
          "URL that Traefik asks about each request. A status from 200 to 299 admits the request, and any other " +
            "response goes to the client.",
        )
        .meta({ examples: [exampleService] }),
      headers: z
        .array(headerName)
        .default(autheliaHeaders)
        .describe(
          "Headers of the service's response that the application receives. Traefik removes them from clients' " +
            "requests, but only on routes with a `login`.",
        )
        .meta({ examples: [["X-Auth-Request-User"]] }),
    })
    .optional()
    .describe(
      "A service of your own, such as Authelia, that checks each `login` instead of `users`.",
    ),
  logins: named(loginField)
    .optional()
    .describe("The `login` of those entries of `pages` that have one, by name.")
    .meta({ examples: [{ files: {} }] }),
};

export function authenticationOf({
  users,
  forwardAuth,
}: z.infer<z.ZodObject<typeof accessFields>>): Authentication | undefined {
  if (users) return { users: [...new Set(users)].sort() };
  return forwardAuth;
}
