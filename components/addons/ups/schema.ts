import { z } from "zod";
import { shown } from "#inventory/one-line";
import { addressOrName, port, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { secondsOf } from "../../releases/schema/quantities";

/** The stack's secret with the NUT server's password. */
export const upsPasswordSetting = "upsPassword";

export const nutPort = 3493;
/** Open on a host's mesh address for as long as its containers may write. */
export const writingPort = 3494;

type DriverOptions = Readonly<Record<string, string | number | boolean>>;

/** A UPS that is plugged into one of the site's hosts. */
export interface OwnUps {
  readonly host: string;
  readonly driver: string;
  readonly port: string;
  readonly options: DriverOptions;
  readonly afterSeconds: number;
}

/** A UPS of a NUT server that Croft does not manage. */
export interface ForeignUps {
  /** In NUT's notation: "ups@nas". */
  readonly server: string;
  readonly user: string;
}

export type Ups = (OwnUps | ForeignUps) & {
  /** Names of the hosts that it powers. @default absent: all at home */
  readonly powers?: readonly string[];
};

export const defaultDriver = "usbhid-ups";

/**
 * Many CyberPower models round these down to whole minutes, so the driver's own 20 and 30 seconds
 * would cut the power at once.
 * @see usbhid-ups(8)
 */
export const defaultDelays = { offdelay: 60, ondelay: 120 };

/** The machine in "NAME@MACHINE:PORT"; undefined if that is not what the text is. */
export function machineOf(server: string): string | undefined {
  const [, bracketed, plain, number = nutPort] =
    /^[\w.-]+@(?:\[([\da-f:]+)\]|([^:]+))(?::(\d+))?$/i.exec(server) ?? [];
  const machine = bracketed ?? plain;
  const isValid = addressOrName.safeParse(machine).success && port.safeParse(+number).success;
  return isValid ? machine : undefined;
}

const matching = (pattern: RegExp, what: string, example: string) =>
  text((value) =>
    pattern.test(value) ? undefined : `${shown(value)} is not ${what}; write one like ${example}`,
  );

const schema = z
  .strictObject({
    host: z
      .string()
      .optional()
      .describe("The host that the UPS's USB or serial cable is plugged into. It shuts down last.")
      .meta({ examples: ["pi1"] }),
    driver: matching(/^[a-z][\w-]*$/, "the name of a NUT driver", defaultDriver)
      .optional()
      .describe(
        `With \`host\`: [NUT's driver](https://networkupstools.org/stable-hcl.html) for the UPS. The default is \`${defaultDriver}\`.`,
      )
      .meta({ examples: ["nutdrv_qx"] }),
    port: matching(/^[\w/.:@+-]+$/, "a device", "/dev/ttyUSB0")
      .optional()
      .describe("With `host`: the device of a serial UPS. The default is `auto`, for USB.")
      .meta({ examples: ["/dev/ttyUSB0"] }),
    options: z
      .record(
        z.string(),
        z.union([z.string(), z.number(), z.boolean()], {
          error: "is not a value of a driver's option; write one like 60",
        }),
      )
      .optional()
      .describe(
        "With `host`: further settings of the driver, as in NUT's `ups.conf`. Write `true` for a flag. " +
          `\`${defaultDriver}\` gets \`offdelay: ${defaultDelays.offdelay}\` and \`ondelay: ${defaultDelays.ondelay}\` by default.`,
      )
      .meta({ examples: [{ offdelay: 30 }] }),
    shutdownAfter: text((value) =>
      secondsOf(value) > 0
        ? undefined
        : `${shown(value)} is not a duration; write one like 90s or 5m`,
    )
      .optional()
      .describe(
        "With `host`: how long the site runs on battery before it shuts down. The default is `2m`. A low battery " +
          "starts the shutdown sooner.",
      )
      .meta({ examples: ["5m"] }),
    server: text((value) =>
      machineOf(value) === undefined
        ? `${shown(value)} is not a UPS's name and its server; write one like ups@192.168.1.5`
        : undefined,
    )
      .optional()
      .describe(
        "Instead of `host`: the UPS of an existing NUT server, such as a NAS, as `NAME@ADDRESS` or " +
          "`NAME@ADDRESS:PORT`. That server decides when the site shuts down.",
      )
      .meta({ examples: ["ups@192.168.1.5"] }),
    user: matching(/^[\w.@-]+$/, "a user name", "monuser")
      .optional()
      .describe(
        `With \`server\`: the user there. The default is \`monuser\`. Its password is the stack's secret \`${upsPasswordSetting}\`.`,
      )
      .meta({ examples: ["upsmon"] }),
    powers: z
      .array(z.string())
      .min(1)
      .optional()
      .describe(
        "The hosts that get their power from the UPS, and so shut down. The default is every host that does not " +
          "face the internet. `host` is always among them.",
      )
      .meta({ examples: [["pi1"]] }),
  })
  .describe(
    "A [UPS](../guides/ups.md), monitored by NUT. In a long power outage the hosts shut down in order, and they start again " +
      `when it ends. It needs the stack's secret \`${upsPasswordSetting}\`.`,
  );

export const upsSection = section("ups", schema.optional(), (ups): Ups | undefined => {
  if (ups === undefined) return undefined;
  const { host, driver = defaultDriver, port = "auto", shutdownAfter = "2m", powers } = ups;
  const options = { ...(driver === defaultDriver && defaultDelays), ...ups.options };
  return {
    ...(host === undefined
      ? { server: ups.server!, user: ups.user ?? "monuser" }
      : { host, driver, port, options, afterSeconds: secondsOf(shutdownAfter) }),
    ...(powers && { powers }),
  };
});

declare module "#inventory/sections" {
  interface Sections {
    ups: typeof upsSection;
  }
}
