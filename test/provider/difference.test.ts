import { expect, test } from "vitest";
import { changedInputs, differences } from "../../provider/difference";
import { UNKNOWN } from "../../provider/grpc/sentinels";
import type { OnChange, Properties } from "../../provider/kind";

const onChange: Record<string, OnChange> = {
  access: "silent",
  set: "replace",
  packages: "update",
  dropIns: "update",
  hold: "update",
};
const live = {
  access: { host: "a" },
  set: "s",
  packages: { haproxy: "1" },
  dropIns: {},
  hold: ["x"],
};

test.each<[string, Properties, [string, string][]]>([
  ["nothing", {}, []],
  ["how the host is reached", { access: { host: "a", address: "10.0.0.1" } }, []],
  ["a map's value", { packages: { haproxy: "2" } }, [["packages.haproxy", "update"]]],
  ["a map's key", { packages: { haproxy: "1", tinc: "" } }, [["packages.tinc", "add"]]],
  [
    "a key with a dot",
    { dropIns: { "10-croft.conf": "x" } },
    [['dropIns["10-croft.conf"]', "add"]],
  ],
  ["a list", { hold: [] }, [["hold[0]", "delete"]]],
  ["an input that cannot be changed in place", { set: "t" }, [["set", "update-replace"]]],
  ["an input that is not known yet", { packages: UNKNOWN }, [["packages", "update"]]],
  ["an unknown access", { access: UNKNOWN }, []],
])("a difference in %s", (_, change, expected) => {
  const declared = { ...live, ...change };
  expect([...differences(onChange, live, declared)]).toEqual(expected);
  expect(changedInputs(onChange, live, declared)).toEqual(
    expected.map(([path]) => path.split(/[.[]/)[0]),
  );
});
