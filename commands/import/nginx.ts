import { hostPattern, type NamesArgs } from "./docker-names";

/** The variables that Zammad's image hands to nginx's resolver, with their defaults. */
const zammadBackends = {
  ZAMMAD_RAILSSERVER_HOST: "zammad-railsserver",
  ZAMMAD_WEBSOCKET_HOST: "zammad-websocket",
};

/** nginx's own `resolver` ignores the pod's search domains, so it does not find a container by its short name. */
export function reportShortNames({
  release,
  members,
  texts,
}: Pick<NamesArgs, "release" | "members" | "texts">): void {
  const why = "because nginx resolves it without the search domains";
  for (const member of members) {
    const own = new Map(texts(member));
    // The warning about Docker's DNS server has the same advice.
    const resolving = [...own].filter(([, text]) =>
      /^[^#\n]*\bresolver\s+(?!\s|127\.0\.0\.11\b).*;/m.test(text),
    );
    for (const { name } of members) {
      const full = `${name}.${release}.svc.cluster.local`;
      if (member.service.command?.includes("zammad-nginx"))
        for (const [variable, usual] of Object.entries(zammadBackends))
          if ((own.get(variable) || usual) === name)
            member.warn(`${variable} must become ${full}, ${why}`);
      for (const [place, text] of resolving) {
        // nginx leaves all other names to the system's resolver, when it starts.
        const late =
          text.match(/\bset\s+\$[^;]*|_pass\s[^;]*\$[^;]*|\bserver\s[^;{]*\sresolve\b/g) ?? [];
        if (
          late.some(
            (directive) =>
              hostPattern(name).test(directive) || directive.split(/[\s"']+/).includes(name),
          )
        )
          member.warn(`in ${place}, ${name} must become ${full}, ${why}`);
      }
    }
  }
}
