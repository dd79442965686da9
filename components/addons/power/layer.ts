import type { Layer } from "../../layer";

export const powerLayer: Layer = {
  secrets: {
    ipmiPassword: "Password of all [IPMI controllers](power.md#passwords).",
    digitalLoggersPassword: "Password of all [Digital Loggers power switches](power.md#passwords).",
  },
};
