import { z } from "zod";
import { shown } from "../one-line";
import { addressOrName, text, word } from "./texts";

const page = text((value) =>
  /^[^\s/][^\s]*$/.test(value)
    ? undefined
    : "is not the end of a URL; write what follows http://ADDRESS/, like meter/0",
);

const watts = text((value) =>
  /^[^\s.]+(\.[^\s.]+)*$/.test(value)
    ? undefined
    : "is not a path of keys; write them with dots between, like meters.0.power",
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
    kind: word(["shelly", "tasmota", "json", "digital-loggers", "ipmi", "wake-on-lan"])
      .describe(
        "`shelly` (of the second generation or later) and `tasmota`: a smart socket, which also tells its watts. `json`: any other, which only tells its watts, on a `page` of JSON. `digital-loggers`: an outlet of such a switch. `ipmi`: the machine's own controller. `wake-on-lan`: it can only be switched on.",
      )
      .meta({ examples: ["shelly"] }),
    address: addressOrName
      .describe(
        "Address or name of the socket, switch or controller; with `wake-on-lan`, the host's network's last address, which reaches all machines there.",
      )
      .meta({ examples: ["192.168.1.61"] }),
    page: page
      .optional()
      .describe("With `kind: json` only: the page, as what follows `http://ADDRESS/`.")
      .meta({ examples: ["meter/0"] }),
    watts: watts
      .optional()
      .describe(
        "With `kind: json` only: where the watts are in its answer, as keys with dots between.",
      )
      .meta({ examples: ["power"] }),
    outlet: z
      .int()
      .min(1)
      .max(64)
      .optional()
      .describe("With `kind: digital-loggers` only: the outlet's number, as on the switch.")
      .meta({ examples: [3] }),
    mac: mac
      .optional()
      .describe("With `kind: wake-on-lan` only: the MAC address of the machine's network card.")
      .meta({ examples: ["8c:ec:4b:00:1a:2f"] }),
    user: user
      .optional()
      .describe("With `kind: digital-loggers` and `ipmi` only: the user to log in as.")
      .meta({ examples: ["admin"] }),
  })
  .describe(
    "What switches the machine on and off ([power.md](power.md)), and tells its watts to [monitoring](monitoring.md#watts).",
  );

export type PowerConfig = z.infer<typeof power>;
