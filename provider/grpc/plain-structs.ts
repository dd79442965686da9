/**
 * Pulumi sends a resource's properties as a `google.protobuf.Struct`. The generated code makes a message object, a map entry
 * and several arrays of every value in it, only to convert them to plain values in the next step. That would be the largest single
 * cost of a preview, in the program and in every plugin.
 * @see google/protobuf/struct.proto for the field numbers
 */
import type { BinaryReader, BinaryWriter } from "google-protobuf";
import { type JavaScriptValue, Struct, Value } from "google-protobuf/google/protobuf/struct_pb";

type Fields = Record<string, JavaScriptValue>;

const plain = Symbol("plain values");
type Holder = Struct & { [plain]?: Fields | undefined };

/** From now on, a Struct of this process holds plain values, until somebody asks for its map of messages. */
export function usePlainStructs(): void {
  if (Object.hasOwn(Struct, plain)) return;
  Object.assign(Struct, { [plain]: true });
  const { getFieldsMap, toJavaScript } = Struct.prototype;
  const serializeMessages = Struct.serializeBinaryToWriter.bind(Struct);

  Struct.fromJavaScript = (fields) => Object.assign(new Struct(), { [plain]: copy(fields) });
  Struct.deserializeBinaryFromReader = (struct, reader) =>
    Object.assign(struct, { [plain]: readFields(reader) });
  Struct.serializeBinaryToWriter = (struct: Holder, writer) =>
    struct[plain] ? writeFields(struct[plain], writer) : serializeMessages(struct, writer);
  Struct.prototype.toJavaScript = function (this: Holder) {
    return this[plain] ? (copy(this[plain]) as Fields) : toJavaScript.call(this);
  };
  Struct.prototype.getFieldsMap = function (this: Holder) {
    const map = getFieldsMap.call(this);
    for (const [key, value] of Object.entries(this[plain] ?? {}))
      map.set(key, Value.fromJavaScript(value));
    this[plain] = undefined;
    return map;
  };
}

/** With sorted keys, like the generated code: the engine sends them in random order. */
function copy(value: JavaScriptValue): JavaScriptValue {
  if (Array.isArray(value)) return value.map(copy);
  if (value === null || ["string", "number", "boolean"].includes(typeof value)) return value;
  if (typeof value !== "object") throw new Error("Unexpected struct type.");
  const sorted: Fields = {};
  for (const key of Object.keys(value).sort())
    sorted[key] = copy((value as Fields)[key] as JavaScriptValue);
  return sorted;
}

function readFields(reader: BinaryReader): Fields {
  const fields: Fields = {};
  const readEntry = () => {
    let key = "";
    let value: JavaScriptValue = null;
    while (reader.nextField())
      if (reader.getFieldNumber() === 1) key = reader.readString();
      else value = nested(reader, readValue);
    fields[key] = value;
  };
  while (reader.nextField()) reader.readMessage(null, readEntry);
  return fields;
}

function readList(reader: BinaryReader): JavaScriptValue[] {
  const items = [];
  while (reader.nextField()) items.push(nested(reader, readValue));
  return items;
}

function readValue(reader: BinaryReader): JavaScriptValue {
  if (!reader.nextField()) return null;
  switch (reader.getFieldNumber()) {
    case 2:
      return reader.readDouble();
    case 3:
      return reader.readString();
    case 4:
      return reader.readBool();
    case 5:
      return nested(reader, readFields);
    case 6:
      return nested(reader, readList);
    default:
      return null;
  }
}

function nested<T>(reader: BinaryReader, read: (reader: BinaryReader) => T): T {
  let result: T | undefined;
  reader.readMessage(null, () => (result = read(reader)));
  return result as T;
}

function writeFields(fields: Fields, writer: BinaryWriter): void {
  for (const key of Object.keys(fields))
    writer.writeMessage(1, fields, () => {
      writer.writeString(1, key);
      writer.writeMessage(2, fields, () => writeValue(fields[key] as JavaScriptValue, writer));
    });
}

function writeValue(value: JavaScriptValue, writer: BinaryWriter): void {
  if (value === null) writer.writeEnum(1, 0);
  else if (typeof value === "number") writer.writeDouble(2, value);
  // Bytes have the encoding of a string, and the writer does not take them one by one.
  else if (typeof value === "string") writer.writeBytes(3, Buffer.from(value));
  else if (typeof value === "boolean") writer.writeBool(4, value);
  else if (!Array.isArray(value))
    writer.writeMessage(5, value, () => writeFields(value as Fields, writer));
  else
    writer.writeMessage(6, value, () => {
      for (const item of value as JavaScriptValue[])
        writer.writeMessage(1, value, () => writeValue(item, writer));
    });
}
