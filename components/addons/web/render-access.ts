import { createHash } from "node:crypto";
import { createRequire } from "node:module";
import { stringify } from "yaml";
import { loginMiddlewares } from "../../kubernetes/ingress-class";
import type { Authentication } from "./access-schema";
import type { Route } from "./plan";

/**
 * The names of the middlewares in front of a route, in order. A client from the internet is refused
 * before it can try a password.
 * @param exempt whether it is for the paths that need no login
 */
export function middlewaresOf(
  { from, login }: Route,
  authentication: Authentication | undefined,
  exempt = false,
): string[] {
  return [
    ...(from === "home" ? ["home"] : []),
    ...(login ? loginMiddlewares(authentication, exempt) : []),
  ];
}

/**
 * The headers from which an application learns who has logged in. CGI and PHP read an underscore as
 * a hyphen.
 */
function vouchedHeaders(authentication: Authentication | undefined): string[] {
  if (authentication === undefined || "users" in authentication) return [];
  return [
    ...new Set(authentication.headers.flatMap((header) => [header, header.replaceAll("-", "_")])),
  ];
}

/**
 * A regular expression for the paths at and below `prefixes` that no backend can take for a path
 * elsewhere. Traefik has resolved "." and ".." by then, but backends also know "..;", "..%2F",
 * "..\\" and doubly encoded forms. So it matches no path with two dots in a row, a backslash, a
 * control character, invalid UTF-8, or an encoded slash or percent sign. Traefik matches it with a
 * path in which only reserved characters are still encoded, in upper case.
 *
 * @see pkg/muxer/http/mux.go of Traefik 3.7, withRoutingPath
 */
export function exemptPattern(prefixes: readonly string[]): string {
  const literals = prefixes.map((prefix) => prefix.replace(/[.+]/g, "[$&]"));
  const harmless = String.raw`[^.%\x5c\x00-\x1f\x7f\x{fffd}]|%2[^5F]|%[^2]`;
  return `^(${literals.join("|")})(/([.]?(${harmless}))*[.]?)?$`;
}

/** The prefixes of the `exemptPattern` in a text; none if it has no such pattern. */
export function exemptPrefixes(text: string): string[] {
  const literals = /\^\((.*?)\)\(\/\(/.exec(text)?.[1]?.split("|") ?? [];
  return literals.map((literal) => literal.replace(/\[(.)\]/g, "$1"));
}

/**
 * Traefik's file with the middlewares `login` and, for a service that vouches with headers,
 * `anonymous`.
 * @param realm what browsers remember a password for @param passwords of all users, by name
 * @see doc.traefik.io, "Middlewares": "BasicAuth", "ForwardAuth", "Headers"
 */
export function renderLogin(
  authentication: Authentication,
  realm: string,
  passwords: Readonly<Record<string, string>>,
): string {
  if ("users" in authentication) {
    const users = authentication.users.map(
      (user) => `${user}:${hashOf(passwords[user]!, realm, user)}`,
    );
    // No application gets to see the password, which opens the others too.
    const login = { basicAuth: { users, realm, removeHeader: true } };
    return stringify({ http: { middlewares: { login } } });
  }
  const removed = vouchedHeaders(authentication);
  const forwardAuth = {
    address: authentication.url,
    trustForwardHeader: false,
    maxResponseBodySize: 1 << 20,
    ...(removed.length > 0 && { authResponseHeaders: authentication.headers }),
  };
  const customRequestHeaders = Object.fromEntries(removed.map((name) => [name, ""]));
  const anonymous = removed.length > 0 && { anonymous: { headers: { customRequestHeaders } } };
  return stringify({ http: { middlewares: { login: { forwardAuth }, ...anonymous } } });
}

interface Bcrypt {
  hashSync(password: string, salt: string): string;
  encodeBase64(bytes: Uint8Array, length: number): string;
}

/**
 * A random salt would differ in every preview. The cost is that of `htpasswd -B`, since Traefik
 * pays it for each request.
 */
function hashOf(password: string, realm: string, user: string): string {
  // Most sites have no users, and need not load it.
  const bcrypt = createRequire(__filename)("bcryptjs") as Bcrypt;
  const salt = createHash("sha256").update(`${user}@${realm}`).digest();
  return bcrypt.hashSync(password, `$2b$05$${bcrypt.encodeBase64(salt, 16)}`);
}
