import { z } from "zod";
import { quoted } from "#inventory/one-line";
import { roles } from "#inventory/schema/host";
import { httpUrl, text, oneOf } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { sorted } from "#inventory/sorted-entries";

const schema = z
  .strictObject({
    url: httpUrl("http://192.168.1.2:5240/MAAS", { path: true })
      .overwrite((url) => url.replace(/\/+$/, ""))
      .describe("Base URL of MaaS, as in the address of its web UI.")
      .meta({ examples: ["http://192.168.1.2:5240/MAAS"] }),
    ubuntu: text((value) =>
      /^[a-z]+$/.test(value)
        ? undefined
        : `${quoted(value)} is not the name of a release; write one like noble`,
    )
      .default("noble")
      .describe("Ubuntu release to deploy, by the first word of its code name."),
    roles: z
      .record(z.string(), z.array(oneOf(roles)))
      .default({})
      .describe("Host roles by MaaS tag. A machine gets the roles of all its tags.")
      .meta({ examples: [{ "k8s-master": ["control-plane"], "k8s-node": ["worker"] }] }),
    erase: z
      .array(z.string())
      .overwrite(sorted)
      .default([])
      .describe(
        "Names of the hosts that may be released in MaaS, which erases them. The site's name allows this for all hosts.",
      )
      .meta({ examples: [["opti1"]] }),
  })
  .describe(
    "Canonical's MaaS, which [installs Ubuntu](../guides/maas.md) on the hosts that are enlisted in it.",
  );

export const maasSection = section("maas", schema.optional());

declare module "#inventory/sections" {
  interface Sections {
    maas: typeof maasSection;
  }
}
