/** Does what a message says. It uses only the message's text, so that a changed example is a changed edit. */
import { parse } from "yaml";
import type { Fault } from "#inventory/fault";
import { Owner } from "./owner";

type Step = readonly [pattern: RegExp, act: (owner: Owner, ...found: string[]) => unknown];

/** Parts of an advice that lead away from the fault's place. All that match are done. */
const elsewhere: readonly Step[] = [
  [
    /add (?:one like )?(`(?:kubernetes|storage|monitoring|nfs|web): .*?`)/,
    (o, line) => o.copyLines(line, []),
  ],
  [/write (`roles: .*?`) in (\w+\.\w+)/, (o, line, at) => o.copyLines(line, at.split("."))],
  [
    /write (`roles: .*?`) in a copy of \S+ for (\w+)/,
    (o, line, host) => o.copyLines(line, o.ownClass(host)),
  ],
  [/write (`roles: .*?`) .* and in (\S+)/, (o, line, at) => o.copyLines(line, at.split("."))],
  [/^add (`.*`) to (\S+\.secrets)/, (o, line, at) => o.copyLines(line, at.split("."))],
  [/^add (`.*`) to `(web|mesh)`/, (o, line, section) => o.copyLines(line, [section])],
  [/^add the role (\w+) to the class/, (o, role) => o.document.addIn([...o.around, "roles"], role)],
  [
    /^remove the role (\S+)/,
    (o, role) => {
      const at = o.rolesOf(String(o.path[1]));
      o.remove([...at, o.read<string[]>(at).indexOf(role)]);
    },
  ],
  [/^add (?:such hosts|at least one)/, (o) => o.addHost("node")],
  [
    /with `disks`/,
    (o) => {
      for (const host of o.names("hosts"))
        if (o.read<string[]>(o.rolesOf(host)).includes("storage"))
          o.choose(["hosts", host, "disks"]);
    },
  ],
  [/a `web` section/, (o) => o.type("{ domain: home.internal, certificates: own }", ["web"])],
  [
    /a `page` for each/,
    (o) => {
      for (const name of o.names("releases")) {
        o.remove(["releases", name, "expose"]);
        o.set({ name, service: name, port: 80 }, ["releases", name, "page"]);
      }
    },
  ],
  [
    /^give the host its own class/,
    (o) => o.set(o.read(), [...o.ownClass(String(o.path[1])), ...o.path.slice(2)]),
  ],
  [/^add (`serviceAddresses: .*?`) to/, (o, line) => o.copyLines(line, ["kubernetes"])],
  [/^add (`(?:network|chart)Policies: true`) to/, (o, line) => o.copyLines(line, ["kubernetes"])],
  [
    /^write `networkPolicy: (.*?)` in (\S+)/,
    (o, text, at) => o.type(text, [...at.split("."), "networkPolicy"]),
  ],
  [/^leave one node without/, (o) => o.remove([...o.ownClass("nas"), "taints"])],
  [
    /add it under `hosts`/,
    (o) => {
      o.addHost(o.names("classes")[0]!);
      o.set("10.1.0.2", ["hosts", "own", "mesh"]);
      o.set("own");
    },
  ],
  [/^another (\w+\.\w+)/, (o, at) => o.set("172.20.0.0/16", at.split("."))],
  [
    /with mesh addresses in it/,
    (o) => {
      const members = ["hosts", "peers"].flatMap((at) =>
        o.names(at).map((name) => [at, name, "mesh"]),
      );
      members.forEach((path, n) => o.set(`172.20.0.${n + 1}`, path));
    },
  ],
  [/^forward .* remove its `behind` line/, (o) => o.remove()],
  [
    /router's public name as `address`, and the present address as `ssh`/,
    (o) => {
      o.set(o.read([...o.around, "address"]), [...o.around, "ssh"]);
      o.set("home.example.org", [...o.around, "address"]);
    },
  ],
];

/** Advice for the fault's own place. The first that matches is done; what precedes ";" is the fault. */
const here: readonly Step[] = [
  [/^is unknown; did you mean (\w+)\?/, (o, key) => o.rename(key)],
  [/ has no volume \S+; did you mean (\S+)\?/, (o, key) => o.rename(key)],
  [/; rename it (?:.* like|to) (\S+)$/, (o, key) => o.rename(key)],
  [
    /; (?:replace the entry )?with `(\S+): (.*)` if/,
    (o, key, value) => [o.remove(), o.type(value, [...o.around, key])],
  ],
  [/; write (\{.*\})$/, (o, mapping) => o.type(mapping)],
  [/; did you mean (\S+)\?/, (o, value) => o.respell(String(parse(value)))],
  [/; write (\S+) wherever this name appears/, (o, name) => o.respell(name)],
  [/after the colon; (write .*)/, (o, line) => [o.remove(), o.copyLines(line)]],
  [
    /; (remove it, and write .*|write `.*` instead)/,
    (o, lines) => [o.remove(), o.copyLines(lines)],
  ],
  [/; write (?:indented `name: value` lines|the disk's path|the public key)/, (o) => o.choose()],
  [/^is missing `\w+`.*; add it like (.*)/, (o, line) => o.copyLines(line, o.path)],
  [/^is missing `(\w+)`.*; add it as/, (o, field) => o.choose([...o.path, field])],
  [/; write (facing: \w+)/, (o, line) => o.copyLines(line)],
  [/^is for (`.*`); write that/, (o, line) => o.copyLines(line)],
  [/; (?:write |(?:write|add) [^`]*like )?(`?\w+: .*)/, (o, lines) => o.copyLines(lines)],
  [/; write another, with (.*)/, (o, line) => [o.set(2222), o.copyLines(line)]],
  [
    /; add these lines at its end.*?`(.*)`/,
    (o, lines) => o.set(o.read<string>() + lines.replaceAll("`, `", "\n")),
  ],
  [/; remove the password/, (o) => o.set(o.read<string>().replace(/:\w+@/, "@"))],
  [/; remove the quotes/, (o) => o.type(o.read())],
  [/; (?:put (?:it|the value) in|use) quotes/, (o) => o.set(String(o.read()))],
  [/; (?:write plain quotes|none)$/, (o) => o.set(o.read<string>().slice(1, -1))],
  [/; put a plain space after the colon/, (o) => o.type(o.read<string>().replace(":", ": "))],
  [/; remove that, leaving/, (o) => o.set(o.read<string>().replace(/^\S+ /, ""))],
  [
    /; write the effect (\w+)/,
    (o, effect) => o.set(o.read<string[]>().map((taint) => taint.replace(/\w+$/, effect))),
  ],
  [/; write each field once, without/, (o) => o.set(o.read<unknown[]>()[0])],
  [
    /; write its fields between \{ and \} \((.*)\)/,
    (o, fields) => {
      o.set({});
      const required =
        /^(class|address|mesh|hostKey|architecture|chart|http|registry|containerd|parallelReleases)$/;
      if (o.path[0] === "classes") o.choose([...o.path, "roles"]);
      fields
        .split(", ")
        .filter((field) => field !== "address" || o.path[0] !== "releases")
        .forEach((field, n) => (n === 0 || required.test(field)) && o.choose([...o.path, field]));
    },
  ],
  [
    /; align it with (\w+)/,
    (o, key) => [
      o.set(o.read(), [...o.path.slice(0, o.path.indexOf(key)), o.path.at(-1)!]),
      o.remove(),
    ],
  ],
  [
    /; remove this line, and align them/,
    (o) => {
      for (const [name, host] of Object.entries(o.read<object>())) o.set(host, [...o.around, name]);
      o.remove();
    },
  ],
  [/; remove `(\w+): false` from `kubernetes`/, (o, key) => o.remove(["kubernetes", key])],
  [
    /; (?:for anything else, )?remove `(\w+)`/,
    (o, key) => o.remove(o.path.slice(0, o.path.indexOf(key) + 1)),
  ],
  [/; (?:remove (?:it|this|them|one|the line)\b|keep one$)/, (o) => o.remove()],
  [/; write (\[.*\])$/, (o, list) => o.type(list)],
  [/; write the network itself, (\S+)/, (o, value) => o.type(value)],
  [/; .*\b(?:like|as in|and write(?= \d)) (\S+?)(?:,? |$)/, (o, value) => o.type(value)],
  [
    /; write (?:only |up to )?(?!another$|one$)([^\s,]+)(?:$|, | or arm64)/,
    (o, value) => o.type(value),
  ],
  [/; (".*") in quotes/, (o, value) => o.type(value)],
  [/^must be (?:from )?(\d+|true) /, (o, value) => o.type(value)],
  [/; a folder below (\S+)/, (o, folder) => o.set(`${folder}/own`)],
  [/; write an (IPv\d) network/, (o, kind) => (kind === "IPv6" ? o.set("fd44::/48") : o.choose())],
  // From here on, the message leaves the value to the owner.
  [/; name a (server|folder)/, (o, what) => o.set([what === "server" ? "ntp.lan" : "/etc"])],
  [/; write at least one user/, (o) => o.set(["own"])],
  [/; write one$/, (o) => o.set(1)],
  [/; write name or |itself; choose another name/, (o) => o.rename("own")],
  [
    /; (?:choose another name|rename one|shorten it|add a letter|begin it with|use up to|avoid)/,
    (o) => o.respell("own"),
  ],
  [
    / (?:taken by|port of) .*; write another/,
    (o) => o.set(/mesh|releases/.test(String(o.path[0])) ? 7777 : 22),
  ],
  [
    /; (?:write|choose) (?:another|a free|a separate|a network|a value|a key|a name|a domain|a chart's|its|this host's|the|one (?:that|outside|of these)|at least one|key=)/,
    (o) => o.choose(),
  ],
  [
    /; (?:another host|a name with|of a \.tgz|balance them|add a line for|copy the whole|keep it in a Secret|fetch and check|.*create a new key|create another one)/,
    (o) => o.choose(),
  ],
];

/** What goes with one of those. */
const besides: readonly Step[] = [
  [
    /(`behind: \w+`) on the hosts at home/,
    (o, line) => {
      for (const host of o.names("hosts"))
        if (host !== o.path[1]) o.copyLines(line, ["hosts", host]);
    },
  ],
  [/ without `(\w+)`/, (o, field) => o.remove([...o.around, field])],
  [/then fetch its key/, (o) => o.choose(["hosts", o.names("hosts")[0]!, "hostKey"])],
  [/with its `version`/, (o) => o.set("1.0.0", [...o.around, "version"])],
  [/ as `hostKey`/, (o) => o.choose(["backups", "hostKey"])],
];

/** Advice for files that cannot be read as data, as a replacement in the fault's line. */
const inLine: readonly (readonly [pattern: RegExp, from: RegExp, to: string])[] = [
  [/; use spaces/, /\t/, "    "],
  [/; write a plain space/, /\u00a0/g, " "],
  [/; remove its leading spaces/, /^ +/, ""],
  [/; close it with "/, /$/, '"'],
  [/; close it with '/, /$/, "'"],
  [/only commas .*; add the one/, /(?<=\w)(?= \w+:)/, ","],
  [/begin with \*; put the whole value in quotes/, /\*.*/, '"$&"'],
  [/without ---/, /---/, ""],
  [/; write a plain value/, /!\S+ /, ""],
  [/; write the value out/, /&\w+ |\*/, ""],
  [/; write the fields out/, /<<: \{ (.*) \}/, "$1"],
  [/; write `name: value`|not supported; choose another/, /\S.*:/, "own:"],
  [/a plain space after a name/, /^(\w+):/, "$1: "],
  [/# before a comment/, /^(?=\p{L})/u, "# "],
  [/character @; remove it/, /@/, ""],
  [/U\+FEFF .*; remove it/, /\ufeff/, ""],
];

/** One of the things that a message offers. */
export interface Way {
  readonly advice: string;
  /** The file afterwards. Several if the owner picks from a list; none if the advice is not understood here. */
  readonly texts: readonly string[];
}

/** Each alternative of a fault's advice, carried out. */
export function waysOf(text: string, fault: Fault): Way[] {
  const [what, advice = ""] = fault.reason.split(/; (.*)/);
  const lines = text.split("\n");
  const line = lines[fault.line - 1]!;
  const [, from, to] =
    inLine.find(([pattern, from]) => pattern.test(fault.reason) && from.test(line)) ?? [];
  if (from)
    return [{ advice, texts: [lines.with(fault.line - 1, line.replace(from, to!)).join("\n")] }];
  if (fault.path === "" || advice.includes("hostKey: ...")) return [{ advice, texts: [] }];
  const after = (alternative: string): string[] => {
    const owner = new Owner(text, fault);
    const far = elsewhere.filter(([pattern]) => pattern.test(alternative));
    const message = `${what}; ${alternative}`;
    const near = far.length > 0 ? undefined : here.find(([pattern]) => pattern.test(message));
    if (far.length === 0 && near === undefined) return [];
    near?.[1](owner, ...near[0].exec(message)!.slice(1));
    for (const [pattern, act] of [...far, ...besides]) {
      const found = pattern.exec(alternative);
      if (found) act(owner, ...found.slice(1));
    }
    return [owner.document.toString({ lineWidth: 0 })];
  };
  const [, choices] = /(?:write|must be) one of (?!these)(.*)/.exec(fault.reason) ?? [];
  if (choices)
    return [{ advice, texts: choices.split(", ").flatMap((value) => after(`write ${value}`)) }];
  return advice
    .split(", or ")
    .map((alternative) => ({ advice: alternative, texts: after(alternative) }));
}
