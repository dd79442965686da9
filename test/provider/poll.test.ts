import { expect, test } from "vitest";
import { poll } from "../../provider/poll";
import { FakeSession } from "../components/kubernetes/fake-session";

/** Returns these answers in turn, then the last one forever, and counts the calls. */
function checker(...answers: readonly (string | undefined)[]) {
  const polls = { made: 0 };
  const check = async () => answers[Math.min(polls.made++, answers.length - 1)];
  return { polls, check };
}

test("an immediate answer ends it at once", async () => {
  const { polls, check } = checker("here");
  expect(await poll(new FakeSession({}), 60, check, 60)).toBe("here");
  expect(polls.made).toBe(1);
});

test("it polls until there is an answer", async () => {
  const { polls, check } = checker(undefined, undefined, "here");
  expect(await poll(new FakeSession({}), 60, check, 0.01)).toBe("here");
  expect(polls.made).toBe(3);
});

// Broken by: counting the calls, each of which may take longer than the pause.
test("after the timeout, there is no answer", async () => {
  const { polls, check } = checker(undefined);
  expect(await poll(new FakeSession({}), 0.1, check, 0.01)).toBeUndefined();
  expect(polls.made).toBeGreaterThan(1);
});

test("an error ends it", async () => {
  const check = async () => Promise.reject(new Error("refused"));
  await expect(poll(new FakeSession({}), 60, check)).rejects.toThrow("refused");
});

// Broken by: a pause that outlasts the operation.
test("a cancelled session ends it at once, with the signal's own reason", async () => {
  const session = new FakeSession({});
  const { polls, check } = checker(undefined);
  const waiting = poll(session, 60, check, 60);
  session.cancel();
  await expect(waiting).rejects.toBe(session.signal.reason);
  expect(polls.made).toBe(1);
});
