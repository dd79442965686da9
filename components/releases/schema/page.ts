import { z } from "zod";
import type { Path } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { entriesAt, oneOrList } from "#inventory/schema/one-or-list";
import { dnsLabel, oneOf, port, text } from "#inventory/schema/texts";

/**
 * An ingress route of a release: a label below the site's web domain, and the Service behind it.
 */
export interface Page {
  /** Or `apex`. */
  readonly name: string;
  /** "/api", without a slash at its end. @default absent: all paths that no other route has */
  readonly path?: string;
  readonly service: string;
  readonly port: number;
  /** As written; ask `isPublicWebApp`. @default absent: `web.from` */
  readonly from?: Audience;
  /** @default absent: it has none */
  readonly login?: Login;
}

/** The site's login, in front of a web app. */
export interface Login {
  /** Paths that need no login, like "/api", each with those below it. @default absent: none */
  readonly except?: readonly string[];
}

/** The name of a route at the domain itself, as in a zone file. */
export const apex = "@";

/** "wiki.home.internal" */
export const hostOfPage = ({ name }: Pick<Page, "name">, domain: string | undefined): string =>
  name === apex ? `${domain}` : `${name}.${domain}`;

export const audiences = ["home", "internet"] as const;

/** Who may visit a web app: the home network and the mesh, or everybody. */
export type Audience = (typeof audiences)[number];

/**
 * Whether Traefik admits clients from the internet to a release's web app, with or without a login.
 * @param web the site's `web` section
 */
export function isPublicWebApp(
  web: { readonly from?: Audience | undefined } | undefined,
  page: { readonly from?: Audience | undefined },
): boolean {
  return (page.from ?? web?.from) === "internet";
}

/**
 * Whether a value is valid as the `path` of a route. Kubernetes refuses the segments "." and "..".
 */
export function isRoutePath(value: string): boolean {
  return value === "/" || /^(\/(?!\.\.?(\/|$))[\w.~@+:-]+)+$/.test(value);
}

const routePath = text((value) => {
  if (isRoutePath(value)) return undefined;
  const meant = `/${value.replace(/^\/+|[/*]+$/g, "")}`;
  return isRoutePath(meant)
    ? `${shown(value)} is not a path prefix; write ${meant}`
    : `${shown(value)} is not a path prefix; write one like /api, with letters, digits and . _ ~ @ + : - between the slashes`;
});

export const loginField = z
  .strictObject({
    except: z
      .array(routePath)
      .optional()
      .describe(
        "Paths that need no login, each with those below it, such as the API that a phone app uses.",
      )
      .meta({ examples: [["/api"]] }),
  })
  .describe(
    "Asks for a [login](../guides/web-access.md#a-login) in front of the web app, with `web.users` or `web.forwardAuth`. `{}` is " +
      "enough to enable it.",
  )
  .meta({ examples: [{}] });

export const loginOf = ({ except = [] }: z.infer<typeof loginField>): Login =>
  except.length > 0 ? { except } : {};

const page = z.strictObject({
  name: text((value) =>
    value === apex ? undefined : dnsLabel.safeParse(value).error?.issues[0]?.message,
  )
    .describe(
      'Subdomain of the web app: `wiki` with `domain: example.org` is served at https://wiki.example.org, and `"@"` at the domain itself.',
    )
    .meta({ examples: ["wiki"] }),
  path: routePath
    .optional()
    .describe(
      "Routes only this path and those below it, without stripping it: `/api` matches /api/users, but not /apis. " +
        "Routes can share a `name`, also across releases, and the longest match wins.",
    )
    .meta({ default: "/", examples: ["/api"] }),
  service: dnsLabel
    .optional()
    .describe(
      "A Service of the chart, or one of the `programs`. It gets plain HTTP, with the client's address in " +
        "`X-Forwarded-For`. The default is the release's name.",
    )
    .meta({ examples: ["wiki"] }),
  port: port.describe("Port of the backend Service or container.").meta({ examples: [80] }),
  from: oneOf(audiences)
    .optional()
    .describe(
      "Who may visit the web app. `home`: only the home network and the mesh. `internet`: everybody. The default is " +
        "`web.from`.",
    )
    .meta({ examples: ["internet"] }),
  login: loginField.optional(),
});

export const pageField = oneOrList(page)
  .optional()
  .describe(
    "An ingress route, or a list, that gives a web app a host name and HTTPS. It requires a `web` section. Putting " +
      "another name first reissues certificates.",
  );

/** The routes of a release with their defaults, in the order in which they are written. */
export function pagesOf(release: string, written: z.infer<typeof pageField> = []): Page[] {
  return [written].flat().map(({ path = "/", from, login, ...page }) => ({
    ...page,
    service: page.service ?? release,
    ...(path !== "/" && { path }),
    ...(from && { from }),
    ...(login && { login: loginOf(login) }),
  }));
}

/** A `login` as it is written, without what the schema refused. */
export interface DraftLogin {
  readonly except?: readonly (string | undefined)[] | undefined;
}

type Entry = { readonly [Field in Exclude<keyof Page, "login">]?: Page[Field] | undefined } & {
  readonly login?: DraftLogin | undefined;
};

/** An entry of `page` as it is written, without what the schema refused. */
export interface DraftPage extends Entry {
  readonly release: string;
  /** Its place in the inventory. */
  readonly at: Path;
}

/** The routes of a release in a draft. */
export function draftPages(
  release: string,
  { page }: { readonly page?: Entry | readonly (Entry | undefined)[] | undefined } = {},
): DraftPage[] {
  return entriesAt(["releases", release, "page"], page).map((entry) => ({ ...entry, release }));
}
