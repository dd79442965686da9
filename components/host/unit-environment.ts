/**
 * Drop-in for a unit whose package reads options from a file in /etc/default. It disables that
 * file: nothing manages it, so an option added there would make the next start differ from the
 * declared one.
 *
 * @param environment variables that the unit gets instead
 */
export function ownEnvironment(
  environment: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const lines = Object.entries(environment).map(
    ([name, value]) => `Environment="${name}=${value}"`,
  );
  return { "10-croft.conf": ["[Service]", "EnvironmentFile=", ...lines, ""].join("\n") };
}
