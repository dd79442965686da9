/**
 * The stack secret and environment variable for the password of each kind of device, and for the
 * MaaS API key.
 */
export const names = {
  "digital-loggers": {
    secret: "digitalLoggersPassword",
    variable: "CROFT_DIGITAL_LOGGERS_PASSWORD",
  },
  ipmi: { secret: "ipmiPassword", variable: "CROFT_IPMI_PASSWORD" },
  maas: { secret: "maasKey", variable: "CROFT_MAAS_KEY" },
} as const;

/** The password of all devices of a kind. @throws Error that says how to set it */
export type Passwords = (kind: keyof typeof names) => Promise<string>;

/** From the environment, or else what the Pulumi program found in the stack's secrets. */
export async function knownPassword(
  kind: keyof typeof names,
  found: string | undefined,
  environment = process.env,
): Promise<string> {
  const { secret, variable } = names[kind];
  const password = environment[variable] || found;
  if (password) return password;
  throw new Error(missingMessage(secret, variable));
}

export function missingMessage(secret: string, variable: string): string {
  const what = secret === "maasKey" ? "MaaS API key" : "password";
  return `there is no ${what}: set ${variable}, or run \`npx croft secret set ${secret}\``;
}
