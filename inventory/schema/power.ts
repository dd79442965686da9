import { z } from "zod";
import { shown } from "../one-line";
import { addressOrName, text, oneOf } from "./texts";

const page = text((value) =>
  /^[^\s/][^\s]*$/.test(value)
    ? undefined
    : "is not a URL path; write what follows http://ADDRESS/, like meter/0",
);

const watts = text((value) =>
  /^[^\s.]+(\.[^\s.]+)*$/.test(value)
    ? undefined
    : "is not a JSON path; write the keys separated by dots, like meters.0.power",
);

const mac = text((value) => {
  if (/^[0-9a-f]{2}(:[0-9a-f]{2}){5}$/i.test(value)) return undefined;
  // As Windows, switches and stickers show it.
  const digits = value.replace(/[-.: ]/g, "");
  return /^[0-9a-f]{12}$/i.test(digits)
    ? `${shown(value)} needs colons between its pairs of digits; write ${digits.replace(/..(?!$)/g, "$&:")}`
    : `${shown(value)} is not a MAC address; write one like 8c:ec:4b:00:1a:2f`;
});

const user = text((value) =>
  /^[^\s:\p{Cc}]{1,32}$/u.test(value)
    ? undefined
    : `${shown(value)} is not a user name; write one like admin`,
);

export const power = z
  .strictObject({
    kind: oneOf(["shelly", "tasmota", "json", "digital-loggers", "ipmi", "wake-on-lan"])
      .describe(
        "Type of device. `shelly` (generation 2 or later) and `tasmota`: a smart plug, which also meters power. " +
          "`json`: another meter, such as a first-generation Shelly; it cannot switch the host. " +
          "`digital-loggers`: an outlet of a Digital Loggers power switch. `ipmi`: the machine's BMC. `wake-on-lan`: " +
          "the host can only be powered on.",
      )
      .meta({ examples: ["shelly"] }),
    address: addressOrName
      .describe(
        "IP address or DNS name of the smart plug, power switch or BMC. With `wake-on-lan`, the broadcast address of " +
          "the host's network.",
      )
      .meta({ examples: ["192.168.1.61"] }),
    page: page
      .optional()
      .describe("Only with `kind: json`: what follows `http://ADDRESS/` in the reading's URL.")
      .meta({ examples: ["meter/0"] }),
    watts: watts
      .optional()
      .describe(
        "Only with `kind: json`: the dot-separated path of the power reading, in watts, in the JSON response.",
      )
      .meta({ examples: ["power"] }),
    outlet: z
      .int()
      .min(1)
      .max(64)
      .optional()
      .describe(
        "Only with `kind: digital-loggers`: the outlet's number, as labelled on the switch.",
      )
      .meta({ examples: [3] }),
    mac: mac
      .optional()
      .describe("Only with `kind: wake-on-lan`: the MAC address of the machine's network card.")
      .meta({ examples: ["8c:ec:4b:00:1a:2f"] }),
    user: user
      .optional()
      .describe(
        "Only with `kind: digital-loggers` or `ipmi`: the login, on a BMC at least an operator.",
      )
      .meta({ examples: ["admin"] }),
  })
  .describe("The device that [switches the machine](../guides/power.md), or meters its power.");

export type PowerConfig = z.infer<typeof power>;
