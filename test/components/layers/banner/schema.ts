import { z } from "zod";
import { text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";

const line = text((value) => (value.includes("\n") ? "has several lines; write one" : undefined));

export const bannerSection = section(
  "banner",
  z
    .strictObject({
      text: line.describe("What everyone reads before a login.").meta({ examples: ["Welcome."] }),
    })
    .optional()
    .describe("A text that every host shows."),
  (banner) => banner && { text: banner.text.trim() },
);
