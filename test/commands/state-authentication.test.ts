import { expect, test } from "vitest";
import { stringify } from "yaml";
import { authenticate, deriveSigner, proofFile, verify } from "../../commands/state-authentication";

const origin = { time: "2027-01-02T03:04:05.000Z", isOfFailedRun: false };
/** The MAC was computed with Python's hashlib and hmac. */
const proof = {
  ...origin,
  salt: "00ff",
  mac: "f97e0d48f77e42379e05434a899cbf00483a9cc8ec3c53ae334eb47deafabf33",
};
const stored = {
  "state.json": "{}",
  "Pulumi.home.yaml": "a: 1",
  [proofFile]: JSON.stringify(proof),
};

const filesWith = (changes: Record<string, string | undefined> = {}) =>
  new Map(
    Object.entries({ ...stored, ...changes }).flatMap(([name, text]) =>
      text ? [[name, Buffer.from(text)]] : [],
    ),
  );

test("the stored format is verified, and only with its passphrase", () =>
  expect(["staple", "stapler"].map((passphrase) => verify(filesWith(), passphrase))).toEqual([
    origin,
    undefined,
  ]));

test.each([
  ["a changed file", { "state.json": "[]" }],
  ["an added file", { "project.tar": "x" }],
  ["a removed file", { "state.json": undefined }],
  ["another stack", { "Pulumi.home.yaml": undefined, "Pulumi.work.yaml": "a: 1" }],
  ["another time", { [proofFile]: JSON.stringify({ ...proof, time: "2028" }) }],
  ["another outcome", { [proofFile]: JSON.stringify({ ...proof, isOfFailedRun: true }) }],
  ["an unreadable proof", { [proofFile]: "{" }],
])("%s is noticed", (_, changes) => expect(verify(filesWith(changes), "staple")).toBeUndefined());

test("the empty passphrase proves nothing", async () => {
  const proved = filesWith({
    [proofFile]: authenticate(filesWith(), origin, await deriveSigner("")),
  });
  expect(verify(proved, "")).toBeUndefined();
});

/** As Pulumi 3.259 has encrypted them under the passphrase "staple". */
const encrypted = {
  "croft-state-key-00112233445566778899aabbccddeeff":
    "v1:KcRxRexsH7ZfqBhH:cPEwGJpTiugeLtkJB6SDnRbzXA5MiyD0Krp278GyjV3cJwAmo+m7GGpgSA1SROksHw1DNRYZXXDy0tdJP7Gmzg==",
  "00112233445566778899aabbccddeeff":
    "v1:LW+rhe2YVqcNYUS7:zc84h/WuaKyZ2PZMkpJ0NlwfQH6wOgv0U7YgkMNohdT2mytm4b3nE+AGaTfv5eJ8",
  '"croft-state-key-ffeeddccbbaa99887766554433221100"':
    "v1:wdaQtiWtZJP/hDzy:91fgrHPljBoOSoAgKFrOP7xg8W8QzUzJs6UyzKaFdAhA+mShxX5A3RKRILuEsQLfAf7zhVfHfyd3wK44cn4RYffz",
};
const [stateKey, knownToHosts, ofState] = Object.entries(encrypted) as [string, string][];

async function signedWith([secret, ciphertext]: readonly [string, string], isSecure = true) {
  const settings = {
    "Pulumi.home.yaml": stringify({
      encryptionsalt: "v1:MuRixrTcvd4=:v1:ch7an9NMY/LWVGgO:1XgRQbejYv1KRcl0rfcKoSVv4XFRNg==",
      config: { "croft:stateKey": isSecure ? { secure: ciphertext } : secret },
    }),
  };
  const signed = authenticate(filesWith(settings), origin, await deriveSigner(secret));
  return filesWith({ ...settings, [proofFile]: signed });
}

test("a proof by the state key is verified with the stack's passphrase", async () => {
  const files = await signedWith(stateKey!);
  expect([verify(files, "staple"), verify(files, "stapler")]).toEqual([origin, undefined]);
});

// Broken by: taking whatever the stack file of the backup calls its state key.
test.each([
  ["a secret that hosts know", () => signedWith(knownToHosts!)],
  ["a text that a refresh has brought into the state", () => signedWith(ofState!)],
  ["a key that is not encrypted", () => signedWith(stateKey!, false)],
])("%s cannot stand in for the state key", async (_, forged) =>
  expect(verify(await forged(), "staple")).toBeUndefined(),
);
