import { z } from "zod";
import { canonical, isLoopback, isPrivate, specialRangeOf } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { addressOrName, httpUrl, text } from "../../inventory/schema/texts";

/** The router at home, as the internet sees it. */
export interface Endpoint {
  /** Its public name or address. */
  readonly address: string;
  /** Name of the host that it forwards the mesh's port to. @default absent: see `endpointHostOf` */
  readonly host?: string;
  /** @default absent: something else keeps the name current */
  readonly dynamicDns?: DynamicDns;
}

export type DynamicDns = NonNullable<z.output<typeof endpointFields.dynamicDns>>;

/** The stack's setting with the password or token of the account. */
export const dynamicDnsSetting = "dynamicDnsPassword";

const namedProviders = ["cloudflare", "duckdns"];
const exampleProvider = "https://dynupdate.no-ip.com/nic/update";

const reasonOf = (schema: z.ZodType, value: string) =>
  schema.safeParse(value).error?.issues[0]?.message;

const publicName = text((value) => {
  const isLocal = isPrivate(value) || isLoopback(value) || specialRangeOf(value) !== undefined;
  return isLocal || reasonOf(addressOrName, value) !== undefined
    ? `${shown(value)} is not a public name or address; write one like home.example.org`
    : undefined;
});

const provider = text((value) => {
  if (namedProviders.includes(value)) return undefined;
  // The password is sent with each request.
  if (value.startsWith("https://") || value.includes("@"))
    return reasonOf(httpUrl(exampleProvider, { path: true }), value);
  return `${shown(value)} is neither ${namedProviders.join(", ")} nor an https:// URL; write one like ${exampleProvider}`;
});

/** The fields of `mesh` for a home without a rented server. */
export const endpointFields = {
  endpoint: publicName
    .optional()
    .describe(
      "Public name or address of the router at home, through which `peers` [reach the " +
        "mesh](../guides/remote-access.md). The preview says which ports the router must forward.",
    )
    .meta({ examples: ["home.example.org"] }),
  endpointHost: z
    .string()
    .optional()
    .describe(
      "The host that the router forwards the mesh's port to. It relays between the peers and the other hosts. The " +
        "default is the first load balancer at home, or else the first host there, in name order.",
    )
    .meta({ examples: ["gate"] }),
  dynamicDns: z
    .strictObject({
      provider: provider
        .describe(
          "`cloudflare`, `duckdns`, or the update URL of any provider that speaks the DynDNS2 protocol.",
        )
        .meta({ examples: ["duckdns", exampleProvider] }),
      username: text((value) =>
        /^[\w.@+-]+$/.test(value)
          ? undefined
          : `${shown(value)} is not a user name; write one like me@example.org`,
      )
        .optional()
        .describe(
          "User name of the account. For `cloudflare` it is the zone, and `duckdns` has none.",
        )
        .meta({ examples: ["me@example.org"] }),
      checkIp: httpUrl("https://ip.example.org/", { path: true })
        .optional()
        .describe(
          "URL that answers with the client's public address. The default is inadyn's choice, which falls back to api.ipify.org.",
        )
        .meta({ examples: ["https://ip.example.org/"] }),
    })
    .optional()
    .describe(
      "Updates the IPv4 address of `endpoint` within five minutes, with inadyn on the `endpointHost`. The password or " +
        "token is the stack secret `dynamicDnsPassword`.",
    ),
};

export function endpointOf(
  mesh: z.infer<z.ZodObject<typeof endpointFields>>,
): Endpoint | undefined {
  if (mesh.endpoint === undefined) return undefined;
  return {
    address: canonical(mesh.endpoint),
    ...(mesh.endpointHost && { host: mesh.endpointHost }),
    ...(mesh.dynamicDns && { dynamicDns: mesh.dynamicDns }),
  };
}
