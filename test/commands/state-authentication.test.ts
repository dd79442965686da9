import { expect, test } from "vitest";
import { authenticate, proofFile, verify } from "../../commands/state-authentication";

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
  const proved = filesWith({ [proofFile]: await authenticate(filesWith(), origin, "") });
  expect(verify(proved, "")).toBeUndefined();
});
