import { least } from "../support/base";
import { faultCases } from "../support/cases";

const ups = (text: string) => `${least}ups: { ${text} }\n`;

export const cases = faultCases("ups", [
  {
    title: "a UPS at a host",
    text: ups("host: one, shutdownAfter: 90s, options: { ignorelb: true, ondelay: -1 }"),
    faults: [],
  },
  { title: "the UPS of a NAS", text: ups('server: "ups@[fd00::5]:3500", user: me'), faults: [] },
  {
    title: "a UPS on an unknown host",
    text: ups("host: oen"),
    faults: ["site.yaml:7:8 ups.host: there is no host oen; did you mean one?"],
  },
  {
    title: "a UPS that powers an unknown host",
    text: ups("host: one, powers: [oen]"),
    faults: ["site.yaml:7:28 ups.powers[0]: there is no host oen; did you mean one?"],
  },
  {
    title: "neither a host nor a server",
    text: ups("shutdownAfter: 5m"),
    faults: [
      "site.yaml:7:1 ups: is missing `host`, or `server` for an existing NUT server; add it like `host: one`",
    ],
  },
  {
    title: "both a host and a server",
    text: ups("host: one, server: ups@nas"),
    faults: [
      "site.yaml:7:19 ups.server: is for an existing NUT server, but the UPS has a `host`; remove it",
    ],
  },
  {
    title: "a server without the UPS's name",
    text: ups("server: nas"),
    faults: [
      "site.yaml:7:8 ups.server: nas is not a UPS's name and its server; write one like ups@192.168.1.5",
    ],
  },
  {
    title: "a server that would have to shut down too",
    text: ups("server: ups@one.lan"),
    faults: [
      "site.yaml:7:8 ups.server: one is one of the hosts that shut down; write `host: one` instead",
    ],
  },
  {
    title: "a time on battery that the server would not know of",
    text: ups("server: ups@nas, shutdownAfter: 5m"),
    faults: [
      "site.yaml:7:25 ups.shutdownAfter: is a setting of the NUT server itself; remove it, and set it there",
    ],
  },
  {
    title: "a duration in words, and a driver's path",
    text: ups("host: one, shutdownAfter: soon, driver: ../sh"),
    faults: [
      "site.yaml:7:19 ups.shutdownAfter: soon is not a duration; write one like 90s or 5m",
      "site.yaml:7:40 ups.driver: ../sh is not the name of a NUT driver; write one like usbhid-ups",
    ],
  },
  {
    title: "options that NUT would read as something else",
    text: ups('host: one, options: { port: x, "a b": 1, desc: "a\\nb" }'),
    faults: [
      "site.yaml:7:30 ups.options.port: belongs in `ups.port`; remove it here",
      'site.yaml:7:39 ups.options."a b": is not the name of an option; remove it',
      "site.yaml:7:49 ups.options.desc: has characters other than printable ASCII; remove it",
    ],
  },
  {
    title: "a UPS that would switch on before it switches off",
    text: ups("host: one, options: { offdelay: 180 }"),
    faults: [
      "site.yaml:7:30 ups.options.offdelay: the UPS may stay off, since `ondelay` (120) is not above `offdelay` (180); write `ondelay: 240`",
    ],
  },
]);
