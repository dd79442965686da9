import type { Layer } from "../../layer";

export const powerLayer: Layer = {
  secrets: {
    ipmiPassword: "Password of all IPMI controllers.",
    digitalLoggersPassword: "Password of all Digital Loggers power switches.",
  },
};
