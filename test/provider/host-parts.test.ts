/**
 * An object of which each host has a part: how the parts are read and changed, and left alone on
 * offline hosts.
 */
import { describe, expect, test } from "vitest";
import {
  differing,
  type HostParts,
  onEachPart,
  readParts,
  withoutOffline,
} from "../../provider/host-parts";
import { croftHandlers } from "../../provider/server";
import { OfflineError } from "../../provider/ssh/errors";
import type { ProviderHandlers } from "../../provider/grpc/handlers";
import type { AnyKind } from "../../provider/kinds/registry";
import { access as way, World } from "./support/world";

interface Size {
  readonly size: number;
}

const at = (host: string, size: number, more: object = {}) => ({
  access: { ...way, host, ...more },
  size,
});
const off = { offline: true };
const parts: HostParts<Size> = { a: at("a", 1), b: at("b", 2, off), c: at("c", 3) };

test("parts are read from their hosts; an offline host keeps its last known part, and a missing part is left out", async () => {
  const asked: string[] = [];
  const found = await readParts(parts, async (part) => {
    asked.push(part.access.host);
    return part.size === 3 ? undefined : { ...part, size: 9 };
  });
  expect(asked).toEqual(["a", "c"]);
  expect(found).toEqual({ a: at("a", 9), b: parts["b"] });
});

describe("a change of parts", () => {
  const failing = (...failures: Error[]) =>
    onEachPart(parts, async ({ size }) => {
      if (failures[size - 1] !== undefined) throw failures[size - 1]!;
    }).catch((error: unknown) => error);

  test("continues if one host fails", async () => {
    const done: string[] = [];
    const change = onEachPart(parts, async (_, host) => {
      if (host === "a") throw new Error("a: full");
      done.push(host);
    });
    await expect(change).rejects.toThrow("a: full");
    expect(done).toEqual(["b", "c"]);
  });

  test("reports every failure", async () =>
    expect(
      await failing(new Error("a: full"), new OfflineError(["b"]), new Error("c: slow")),
    ).toEqual(new Error("a: full\nc: slow")));

  test("names the offline hosts if nothing else has failed", async () =>
    expect(await failing(new OfflineError(["a"]), new OfflineError(["b"]))).toMatchObject({
      hosts: ["a", "b"],
    }));
});

test("only parts that differ are changed, whatever the access; if none differs, all are", () => {
  const live = { a: at("a", 1, { port: 2222 }), c: at("c", 4) };
  expect(differing(live, parts)).toEqual({ b: parts["b"], c: parts["c"] });
  expect(differing(parts, parts)).toEqual(parts);
});

test("an offline host keeps its last known part, and a new part has to wait", () => {
  const news = { name: "n", hosts: { a: at("a", 7), b: at("b", 7, off), d: at("d", 7, off) } };
  expect(withoutOffline({ name: "m", hosts: parts }, news)).toEqual({
    name: "n",
    hosts: { a: at("a", 7), b: at("b", 2, off) },
  });
  expect(withoutOffline({}, news)).toEqual({ name: "n", hosts: { a: at("a", 7) } });
});

describe("parts under the provider", () => {
  const world = new World();
  const kind = {
    ...world.kind,
    onChange: { hosts: "update" },
    check: () => [],
    delete: async () => {
      throw new OfflineError(["b"]);
    },
  } as unknown as AnyKind;
  const provider = croftHandlers(new Map([[kind.type, kind]])) as Required<ProviderHandlers>;
  const call = world.call();
  const randomSeed = new Uint8Array();

  test("neither a part on an offline host nor another access is a difference", async () => {
    const declared = {
      hosts: { a: at("a", 1, { port: 2222 }), b: at("b", 7, off), c: at("c", 5) },
    };
    const { inputs } = await provider.check({
      ...call,
      olds: { hosts: parts },
      news: declared,
      randomSeed,
    });
    const compared = {
      ...call,
      olds: {},
      oldInputs: { hosts: parts },
      news: inputs!,
      ignoreChanges: [],
    };
    expect([...(await provider.diff(compared)).diffs.keys()]).toEqual(["hosts.c.size"]);
  });

  test("if an offline host has left the inventory, its part stays there, with a warning", async () => {
    await provider.delete({ ...call, inputs: { hosts: parts }, outputs: {} });
    expect(world.said).toContain(
      "warning: b: removed from the inventory while offline; what Croft created there stays",
    );
  });
});
