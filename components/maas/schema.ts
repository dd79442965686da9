import { z } from "zod";
import { quoted } from "../../inventory/one-line";
import { roles } from "../../inventory/schema/host";
import { httpUrl, text, word } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Maas {
  /** "http://192.168.1.2:5240/MAAS", without a slash at its end. */
  readonly url: string;
  /** Name of the Ubuntu release that machines get: "noble". */
  readonly ubuntu: string;
  /** What the machines with a tag do. */
  readonly roles: Readonly<Record<string, readonly (typeof roles)[number][]>>;
  /** Hosts that may be released, by name; the site's name stands for all. */
  readonly erase: readonly string[];
}

export const defaults = { ubuntu: "noble" } as const;

const words = z
  .strictObject({
    url: httpUrl("http://192.168.1.2:5240/MAAS", { path: true })
      .describe("Where MaaS answers, as its web page's address begins.")
      .meta({ examples: ["http://192.168.1.2:5240/MAAS"] }),
    ubuntu: text((value) =>
      /^[a-z]+$/.test(value)
        ? undefined
        : `${quoted(value)} is not the name of a release; write one like noble`,
    )
      .optional()
      .describe("The Ubuntu release that machines get, by the first word of its name.")
      .meta({ default: defaults.ubuntu }),
    roles: z
      .record(z.string(), z.array(word(roles)))
      .optional()
      .describe("Roles of the machines with a tag, by tag.")
      .meta({ examples: [{ "k8s-master": ["control-plane"], "k8s-node": ["worker"] }] }),
    erase: z
      .array(z.string())
      .optional()
      .describe(
        "Hosts that may be released, which erases them, by name. The site's name stands for all.",
      )
      .meta({ examples: [["opti1"]] }),
  })
  .describe(
    "Canonical's MaaS, which installs Ubuntu on the hosts that it knows ([maas.md](maas.md)).",
  );

export const maasSection = section(
  words.optional(),
  (maas): Maas | undefined =>
    maas && {
      url: maas.url.replace(/\/+$/, ""),
      ubuntu: maas.ubuntu ?? defaults.ubuntu,
      roles: maas.roles ?? {},
      erase: [...(maas.erase ?? [])].sort(),
    },
);
