/** The warning that `check` and the preview print for an exposed port beside a `login`. */
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { layers } from "../../components/layers";
import { examine } from "../../inventory/read";
import { stackDocument } from "../support/stacks";

function warningsOf(expose: object, page: object = { login: {} }): string[] {
  const container = { image: "a:1", ports: [80, 22] };
  const shop = {
    page: { name: "buy", port: 80, ...page },
    expose,
    programs: { shop: container, other: container },
  };
  const web = { domain: "pi.internal", certificates: "own", from: "home", users: ["me"] };
  const text = stringify({ ...stackDocument("pi"), web, releases: { shop } });
  const { faults, warnings } = examine(layers, { inventory: { file: "home.yaml", text } });
  expect(faults).toEqual([]);
  return warnings.map(({ path, reason }) => `${path}: ${reason}`);
}

const web = { port: 8100, servicePort: 80 };

test.each([
  ["home", "the home network"],
  ["internet", "the internet"],
])("a port from %s to the backend of a login is warned of", (from, clients) =>
  expect(
    warningsOf([
      { port: 2022, servicePort: 22 },
      { ...web, from },
    ]),
  ).toEqual([
    `releases.shop.expose[1]: port 8100 opens the web app buy to ${clients} without its \`login\`; remove this`,
  ]),
);

test("a port to another container, or to a web app without a login, is not", () => {
  expect(warningsOf({ ...web, service: "other" })).toEqual([]);
  expect(warningsOf(web, {})).toEqual([]);
});
