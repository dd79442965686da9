import { z } from "zod";
import { quoted } from "#inventory/one-line";
import { roles } from "#inventory/schema/host";
import { httpUrl, text, oneOf } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

export interface Maas {
  /** "http://192.168.1.2:5240/MAAS", without a trailing slash. */
  readonly url: string;
  /** Name of the Ubuntu release to deploy: "noble". */
  readonly ubuntu: string;
  /** Host roles, by MaaS tag. */
  readonly roles: Readonly<Record<string, readonly (typeof roles)[number][]>>;
  /** Hosts that may be released, by name; the site's name stands for all. */
  readonly erase: readonly string[];
}

export const defaults = { ubuntu: "noble" } as const;

const schema = z
  .strictObject({
    url: httpUrl("http://192.168.1.2:5240/MAAS", { path: true })
      .describe("Base URL of MaaS, as in the address of its web UI.")
      .meta({ examples: ["http://192.168.1.2:5240/MAAS"] }),
    ubuntu: text((value) =>
      /^[a-z]+$/.test(value)
        ? undefined
        : `${quoted(value)} is not the name of a release; write one like noble`,
    )
      .optional()
      .describe("Ubuntu release to deploy, by the first word of its code name.")
      .meta({ default: defaults.ubuntu }),
    roles: z
      .record(z.string(), z.array(oneOf(roles)))
      .optional()
      .describe("Host roles by MaaS tag. A machine gets the roles of all its tags.")
      .meta({ examples: [{ "k8s-master": ["control-plane"], "k8s-node": ["worker"] }] }),
    erase: z
      .array(z.string())
      .optional()
      .describe(
        "Names of the hosts that may be released in MaaS, which erases them. The site's name allows this for all hosts.",
      )
      .meta({ examples: [["opti1"]] }),
  })
  .describe(
    "Canonical's MaaS, which installs Ubuntu on the hosts that are enlisted in it ([maas.md](maas.md)).",
  );

export const maasSection = section(
  schema.optional(),
  (maas): Maas | undefined =>
    maas && {
      url: maas.url.replace(/\/+$/, ""),
      ubuntu: maas.ubuntu ?? defaults.ubuntu,
      roles: maas.roles ?? {},
      erase: [...(maas.erase ?? [])].sort(),
    },
);
