import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Keyring } from "../../provider/ssh/credentials";
import { AlreadyReportedError, CredentialsError } from "../../provider/ssh/errors";
import { Outages } from "../../provider/ssh/outages";
import { Pool } from "../../provider/ssh/pool";
import { needs } from "../support/prerequisites";

needs("ssh");

const folder = mkdtempSync(join(tmpdir(), "croft-keys-"));
beforeAll(() => {
  const make = (name: string, passphrase: string, ...format: readonly string[]) =>
    execFileSync("ssh-keygen", ["-q", ...format, "-N", passphrase, "-f", join(folder, name)]);
  make("plain", "", "-t", "ed25519");
  make("locked", "sesame", "-t", "ed25519");
  make("pem", "sesame", "-t", "rsa", "-b", "2048", "-m", "PEM");
  writeFileSync(join(folder, "letter"), "Dear Sir");
});
afterAll(() => rmSync(folder, { recursive: true }));

const find = (name: string, passphrase?: string) =>
  new Keyring({
    CROFT_SSH_KEY: join(folder, name),
    ...(passphrase !== undefined && { CROFT_SSH_KEY_PASSPHRASE: passphrase }),
  }).credentialsFor({ host: "nas", address: "192.0.2.1", port: 22, user: "root", hostKey: "" });

test.each([
  ["plain", undefined],
  ["locked", "sesame"],
  ["pem", "sesame"],
])("the key file %s opens with %s", async (name, passphrase) =>
  expect((await find(name, passphrase)).identities.map(({ key }) => key.isPrivateKey())).toEqual([
    true,
  ]),
);

test.each([
  ["locked", undefined, "locked is protected by a passphrase; set CROFT_SSH_KEY_PASSPHRASE to it"],
  ["pem", undefined, "pem is protected by a passphrase"],
  ["locked", "wrong", "locked cannot be decrypted with CROFT_SSH_KEY_PASSPHRASE"],
  ["pem", "wrong", "pem cannot be decrypted with CROFT_SSH_KEY_PASSPHRASE"],
  ["plain.pub", undefined, "plain.pub is a public key that no SSH agent has; use the private key"],
  ["letter", undefined, "letter is not a private key; use one that ssh-keygen created"],
  ["nothing", undefined, "nothing does not exist; use the path of a private key"],
  ["", undefined, "is a directory; use the path of a private key in it"],
])(
  "the key file %s with the passphrase %s is refused, with advice",
  async (name, passphrase, advice) => {
    const failure = find(name, passphrase);
    await expect(failure).rejects.toThrow(CredentialsError);
    await expect(failure).rejects.toThrow(advice);
  },
);

// Broken by: reporting it for each of a site's hundreds of resources.
test("an error that affects all resources is reported once", async () => {
  const outages = new Outages(new Pool({}));
  const said = [];
  for (let row = 0; row < 3; row++)
    said.push(await outages.explain(new CredentialsError("no key")));
  expect(said.map((error) => (error as Error).message)).toEqual([
    "no key",
    "cannot log in, as reported above",
    "cannot log in, as reported above",
  ]);
  expect(said[1]).toBeInstanceOf(AlreadyReportedError);
});
