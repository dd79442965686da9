/**
 * The question of `init` for a domain. test/lab/web/ways-in.test.ts follows it to a certificate.
 */
import { expect, test } from "vitest";
import { type InitArgs, parseInit } from "#commands/init/arguments";
import { chooseDomain } from "#commands/init/domain";

async function choice(options: string, ...answers: string[]) {
  const said: string[] = [];
  const args = parseInit(`home me@192.168.1.11 ${options}`.trim().split(" ")) as InitArgs;
  const ask = () => Promise.resolve(answers.shift()!);
  const chosen = await chooseDomain(args, { say: (line) => said.push(line), ask });
  expect(answers).toEqual([]);
  return { chosen, said: said.join("\n") };
}

test.each([
  ["", [""], undefined],
  ["--yes", [], undefined],
  ["--domain none", [], undefined],
  ["", ["Example.org", "", ""], { domain: "home.example.org", dnsProvider: "cloudflare" }],
  ["", ["home.example.org", "", "desec"], { domain: "home.example.org", dnsProvider: "desec" }],
  ["--domain example.org --dns-provider ovh", [], { domain: "example.org", dnsProvider: "ovh" }],
])("with the options %j and the answers %j", async (options, answers, expected) =>
  expect((await choice(options, ...answers)).chosen).toEqual(expected),
);

test("a wrong answer is explained, and asked for again", async () => {
  const { chosen, said } = await choice(
    "",
    "home.lan",
    "example.org",
    "example.org",
    "cloudfare",
    "",
  );
  expect(said).toMatch(
    /write a domain that you own[^]*hide your public website[^]*did you mean cloudflare/,
  );
  expect(chosen).toEqual({ domain: "example.org", dnsProvider: "cloudflare" });
});

test.each(["--domain example.org", "--dns-provider desec --yes"])(
  "%s needs the other option",
  (options) => expect(choice(options)).rejects.toThrow("write both options"),
);
