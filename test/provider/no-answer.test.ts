/**
 * No answer never means missing, for every resource of the example stacks. Not proved here: that a
 * real connection fails in these ways, which ssh.test.ts shows, and what the kinds find through the
 * Kubernetes API.
 */
import { beforeAll, describe, expect, test } from "vitest";
import { clearClusterCache } from "../../components/storage/live/read-cluster";
import type { HostAccess } from "../../provider/access";
import type { Properties, Reader } from "../../provider/kind";
import { type AnyKind, loadKinds } from "../../provider/kinds/registry";
import { checkStep } from "../../provider/preview-check";
import { requiringAnswers, SilentError } from "../../provider/silence";
import { CredentialsError, OfflineError, timedOut } from "../../provider/ssh/errors";
import { inventories, recordingOf, stackDocument } from "../support/stacks";
import { access } from "./support/world";

const failing = (failureOf: (host: HostAccess) => Error): Reader => ({
  probe: (host) => Promise.reject(failureOf(host)),
});

describe("every resource of the example stacks", () => {
  const resources: { kind: AnyKind; name: string; inputs: Properties }[] = [];
  beforeAll(async () => {
    const kinds = await loadKinds();
    for (const stack of inventories)
      for (const { type, name, inputs } of (await recordingOf(stackDocument(stack))).resources) {
        const kind = kinds.get(type);
        // With it, a kind would connect to the example's address.
        const local = "kubeconfig" in inputs ? { ...inputs, kubeconfig: "" } : inputs;
        if (kind) resources.push({ kind, name: `${type} ${name} of ${stack}`, inputs: local });
      }
  });

  type Work = (reader: Reader, kind: AnyKind, inputs: Properties) => Promise<unknown>;
  const works: [string, Work][] = [
    ["its read", async (reader, kind, inputs) => kind.read(reader, inputs)],
    [
      "the preview of its creation",
      (reader, kind, declared) => checkStep(reader, { kind, verb: "create", declared }),
    ],
    [
      "the preview of its update",
      (reader, kind, live) => checkStep(reader, { kind, verb: "update", declared: live, live }),
    ],
  ];

  // Broken by: a kind that catches the error of a probe, and reports what it has not seen as
  // missing or different.
  describe.each([
    ["no SSH key", new CredentialsError("no SSH key")],
    ["a host that does not answer", timedOut(access, "reading", 120)],
  ])("with %s", (_, failure) => {
    test.each(works)("fails %s with that error, if it asks a host", async (_, work) => {
      const outcomes = new Map<string, unknown>();
      for (const { kind, name, inputs } of resources) {
        clearClusterCache();
        let hasAsked = false;
        const reader = failing(() => {
          hasAsked = true;
          return failure;
        });
        const outcome = await work(reader, kind, inputs).catch((error: unknown) => error);
        if (hasAsked) outcomes.set(name, outcome);
      }
      clearClusterCache();
      expect(outcomes.size).toBeGreaterThan(0);
      expect(
        [...outcomes].filter(([, outcome]) => outcome !== failure).map(([name]) => name),
      ).toEqual([]);
    });
  });
});

describe("work that has caught the error of a probe", () => {
  const ask = (reader: Reader) => reader.probe(access, { text: ":" }).catch(() => "nothing");

  test("goes on without a host that is declared offline", async () => {
    const offline = failing(({ host }) => new OfflineError([host]));
    expect(await requiringAnswers(offline, ask)).toBe("nothing");
  });

  // Broken by: a warning about the cluster, where only the login has failed.
  test("cannot blame the cluster for it", async () => {
    const failure = new CredentialsError("no SSH key");
    const blaming = requiringAnswers(
      failing(() => failure),
      async (reader) => {
        await ask(reader);
        throw new SilentError("the cluster's API does not answer");
      },
    );
    await expect(blaming).rejects.toBe(failure);
  });
});
