export const nameIn = (urn: string) => urn.split("::").slice(3).join("::");

/** The types of a resource's ancestors, from the outermost, and its own. */
export const typesIn = (urn: string) => urn.split("::")[2]!.split("$");
