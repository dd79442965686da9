import { z } from "zod";
import { sortedEntries } from "#inventory/sorted-entries";
import { text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

/** The login to a registry, or to a repository of charts. */
export interface Registry {
  /** "ghcr.io", "nas:5000" */
  readonly host: string;
  readonly username: string;
}

/**
 * The stack secret with a registry's password, without "croft:". Pulumi allows no further colon in
 * it.
 */
export const passwordSetting = (host: string): string =>
  `registryPassword.${host.replace(":", "_")}`;

const registry = z
  .strictObject({
    username: text((value) =>
      /^[^:\s]+$/.test(value)
        ? undefined
        : "is not a user name, which has no colon or space; write it without the password",
    )
      .describe(
        "The user to log in as. The password or access token is the stack secret `croft:registryPassword.HOST`, " +
          "with `_` for the colon before a port.",
      )
      .meta({ examples: ["me"] }),
  })
  .describe("The login to one registry.");

export const registriesSection = section(
  "registries",
  z
    .record(z.string(), registry)
    .optional()
    .describe(
      "Logins to private registries of images and charts, by host name, with a port if the references have one.",
    )
    .meta({ examples: [{ "ghcr.io": { username: "me" } }] }),
  (registries): readonly Registry[] | undefined =>
    registries && sortedEntries(registries).map(([host, { username }]) => ({ host, username })),
);

declare module "#inventory/sections" {
  interface Sections {
    registries: typeof registriesSection;
  }
}
