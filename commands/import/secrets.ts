import { mentionOf } from "../../components/releases/secrets/secrets";
import { privateKey } from "../../components/releases/validate/secrets";
import { gapsIn, withoutGaps } from "./compose/variables";
import { slug } from "./members";

const secretName =
  /password|passwd|passphrase|secret|credential|(?<!by|com|(proxy|[sw]gi|cgi|grpc|memcached)-)pass(-|$)|(token|key|pwd)(-|$)|(^|-)(pw|psk|salt|pepper|claim|webhook|dsn)(-|$)|-(auth|keys)$/;
/** Names of settings that concern a secret but are not secret themselves. */
const aboutOne =
  /^(file|enable|disable)-|public-key|cache-key$|token-(\w+-)?(url|uri|endpoint)$|-(file|path|dir|length|enabled?|required|type|ttl|timeout|lifetime|expiry|expiration|seconds|minutes|hours|days|size|user|username|name|host|hostname|port)$|password-env$|(name|email|groups?|roles?)-claim$/;
/** Names that only happen to have "key" in them. */
const notKey = /(?<![a-z])(valkey|misskey|sharkey|monkey|turkey|turnkey|hotkey|keydb)/gi;
const inUrl = /(?<=:\/\/[^\s:/@]*:)[^\s/]+(?=@)/g;

/** Whether a variable of that name normally has a secret. */
export const isSecretName = (name: string) =>
  secretName.test(slug(name).replace(notKey, "app")) && !aboutOne.test(slug(name));

/** Whether a file of that name normally has a secret. */
export const isSecretFileName = (name: string) =>
  /passw|secret|token|key/i.test(name.replace(notKey, ""));

/** Whether a value looks like a generated password or token. */
export const looksRandom = (value: string) =>
  /^[\w+/=-]{20,}$/.test(value) && (value.match(/\d[a-z]/gi) ?? []).length > 2;

function isSecret(name: string, value: string): boolean {
  const plain =
    /^(|true|false|yes|no|on|off|none|null|\[\]|0|1|\/[\w./-]+\.(key|pem|crt)|https?:\/\/[\w.:-]*\/?|\/(run|etc|config|certs?|ssl|data)\/[\w./-]+)$/i;
  return isSecretName(name) && !plain.test(value);
}

/**
 * A text without the names of the shell variables that it reads, which would look like assignments.
 * A default, as in `${PASSWORD:-x}`, may be a secret and stays. So do PHP's `$PASSWORD = x` and
 * nginx's `set $SECRET x`.
 */
const withoutReferences = (text: string) =>
  text
    .replace(/\$\{\w+(:?\?[^}]*|:?-)?\}/g, "$$V")
    .replace(/\$\{\w+:?\+/g, " ")
    .replace(/(?<!\bset\s+)\$[A-Z_][A-Z\d_]*(?=["']?[ \t]+[^\s=:])/g, "$$V")
    .replace(/:\$[A-Z_]+@/g, "@");

/**
 * Whether a text has a secret like `password: x`, `?token=x` or `--requirepass x`. A shell variable
 * does not count.
 */
function assignsSecret(text: string): boolean {
  // In a comment of several words, "pass the request" is prose.
  const settings = withoutReferences(text).replace(
    /^[ \t]*#[ \t]*[a-z]+( [a-z,.]+){3,}[ \t]*$/gim,
    "",
  );
  const assignments = settings.matchAll(
    /(?<![\w.-])([\w.-]+)(?=["']?(?:[ \t]*[=:>,]+\s*|[ \t]+)["']?([^\s"']+))/g,
  );
  return (
    privateKey.test(text) ||
    /\$(2[aby]|apr1|argon2\w+|[567])\$/.test(text) ||
    [...assignments].some(
      ([, name = "", value = ""]) => !/^(--|\$[({a-z])/i.test(value) && isSecret(name, value),
    )
  );
}

/**
 * The secrets of one Compose file. They are recognised by the names of their variables, and then by
 * value elsewhere.
 */
export class Secrets {
  /** The secrets that the release references. The value is undefined if the user has to set it. */
  readonly taken = new Map<string, string | undefined>();
  /** Names of variables, by value. */
  private readonly known = new Map<string, string>();
  private readonly anyKnown: RegExp;

  /**
   * @param names of containers and images. A password like "postgres" is not replaced where it may
   * mean one, or a user
   */
  constructor(variables: readonly (readonly [string, string])[], names: readonly string[]) {
    const users = variables.filter(
      ([name]) => /(user|name|db|database)$/i.test(name) && !secretName.test(slug(name)),
    );
    const open = [...names, ...users.map(([, value]) => value)];
    for (const [name, value] of variables)
      if (isSecret(name, value) && value.length > 3 && !open.includes(value))
        this.known.set(value, name);
    const any = [...this.known.keys()]
      .sort((left, right) => right.length - left.length)
      .map((value) => value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    this.anyKnown = new RegExp(`(?<=^|[^\\w.-]|-p)(?:${any.join("|") || "(?!)"})(?![\\w.-])`, "g");
  }

  /** Records a secret, each value once. @returns the reference that replaces it */
  take(wanted: string, value: string | undefined): string {
    const gaps = gapsIn(value ?? "");
    const own = gaps.length > 0 ? undefined : value;
    const isOneGap = gaps.length === 1 && withoutGaps(value!) === "";
    const stem = slug(isOneGap ? gaps[0]! : wanted).replace(/^(?![a-z])/, "secret-");
    let name = [...this.taken].find(([, taken]) => own !== undefined && taken === own)?.[0] ?? stem;
    for (let n = 2; this.taken.has(name) && this.taken.get(name) !== own; n += 1)
      name = `${stem}-${n}`;
    this.taken.set(name, own);
    return mentionOf(name);
  }

  /** A variable's value, with its secrets replaced by references. */
  hide(name: string, value: string): string {
    if (isSecret(name, value) || assignsSecret(value.replace(inUrl, "")))
      return this.take(name, value);
    const parts = new RegExp(`${inUrl.source}|${this.anyKnown.source}`, "g");
    return withoutGaps(
      value.replace(parts, (password) =>
        this.take(this.known.get(password) ?? `${name}-password`, password),
      ),
    );
  }

  /**
   * A text with its references replaced by their values. It is for searching, and must not be
   * printed.
   */
  reveal(text: string): string {
    return [...this.taken].reduce(
      (expanded, [name, value = ""]) => expanded.replaceAll(mentionOf(name), () => value),
      text,
    );
  }

  /** Whether a file's text or a command line contains a secret. */
  showIn(text: string): boolean {
    const shortOption = /\b((mysql|mariadb).* -p|(redis|valkey)-cli.* -a )["']?[^\s$"']/;
    return (
      assignsSecret(text) ||
      withoutReferences(text).search(inUrl) >= 0 ||
      [this.anyKnown, shortOption].some((pattern) => text.search(pattern) >= 0)
    );
  }
}
