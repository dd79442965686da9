import { type JavaScriptValue, Struct, Value } from "google-protobuf/google/protobuf/struct_pb";
import { expect, test } from "vitest";
import { usePlainStructs } from "../../provider/grpc/plain-structs";

const samples: Record<string, JavaScriptValue>[] = [
  {},
  { text: "", zero: 0, no: false, nothing: null, list: [], map: {}, "": "an empty key" },
  { z: [[1.5, -0, Infinity], [{ b: true, a: [null] }], []], 10: "ten", 9: "nine", Z: "größe 🏠" },
  { long: "x".repeat(70_000), nested: { many: Array.from({ length: 300 }, (_, n) => `${n}`) } },
];

const decoded = (bytes: Uint8Array) =>
  JSON.stringify(Struct.deserializeBinary(bytes).toJavaScript());

// What the generated code makes of the samples, before it is replaced.
const generated = samples.map((sample) => {
  const bytes = Struct.fromJavaScript(sample).serializeBinary();
  return {
    sample,
    bytes,
    json: decoded(bytes),
    object: Struct.deserializeBinary(bytes).toObject(),
  };
});
usePlainStructs();

test.each(generated)("sample %# is read as by the generated code, in the same order", (one) => {
  expect(decoded(one.bytes)).toBe(one.json);
  expect(Struct.deserializeBinary(one.bytes).toJavaScript()).toEqual(one.sample);
});

test.each(generated)("sample %# is written so that it reads the same", (one) => {
  const bytes = Struct.fromJavaScript(one.sample).serializeBinary();
  expect([bytes.length, decoded(bytes)]).toEqual([one.bytes.length, one.json]);
});

test.each(generated)("sample %# still has its map of messages", (one) =>
  expect(Struct.deserializeBinary(one.bytes).toObject()).toEqual(one.object),
);

test("a change to the map of messages is sent", () => {
  const struct = Struct.fromJavaScript({ kept: { inner: 1 } });
  struct.getFieldsMap().set("added", Value.fromJavaScript("yes"));
  expect(decoded(struct.serializeBinary())).toBe('{"added":"yes","kept":{"inner":1}}');
});

test("a Struct shares no object with its callers", () => {
  const list = [1];
  const struct = Struct.fromJavaScript({ list });
  list.push(2);
  (struct.toJavaScript()["list"] as number[]).push(3);
  expect(struct.toJavaScript()).toEqual({ list: [1] });
});

test("a value that JSON does not have is refused", () =>
  expect(() => Struct.fromJavaScript({ absent: undefined as never })).toThrow(
    "Unexpected struct type.",
  ));
