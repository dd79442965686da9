/**
 * A vendor's package source on a host. `curl` is a stand-in. That apt refuses lists signed by
 * another key of the same file was tried by hand.
 */
import { expect, test } from "vitest";
import { kind } from "#components/addons/monitoring/kinds/package-source/kind";
import { access } from "../../kubernetes/fake-session";
import { StandInHost } from "../../kubernetes/stand-in-host";

const declared = {
  access: access("watch"),
  name: "vendor",
  url: "https://apt.example.org",
  keys: "https://apt.example.org/keys.asc",
  fingerprint: "0123456789ABCDEF0123456789ABCDEF01234567",
};
const curl = (answer: string) =>
  `while [ "$1" != --output ]; do shift; done; echo '${answer}' >"$2"; echo "$3" >"$host/asked"`;
const key = "-----BEGIN PGP PUBLIC KEY BLOCK-----";

test("its lists count only if the pinned key has signed them", async () => {
  const host = new StandInHost({ curl: curl(key) });
  expect(await kind.read(host, declared)).toBe(undefined);
  await kind.create(host, declared);
  expect(host.text("asked")).toBe(`${declared.keys}\n`);
  expect(host.text("apt/keyrings/croft-vendor.asc")).toBe(`${key}\n`);
  const source = host.text("apt/sources.list.d/croft-vendor.sources");
  expect(source).toMatch(
    /^Signed-By: \S+\/keyrings\/croft-vendor.asc 0123456789ABCDEF0123456789ABCDEF01234567$/m,
  );
  expect(await kind.read(host, declared)).toEqual({ inputs: declared });
});

test("another address or key shows as such, and is restored", async () => {
  const host = new StandInHost({ curl: curl(key) });
  const other = { ...declared, url: "https://elsewhere.example.org", fingerprint: "F".repeat(40) };
  await kind.create(host, other);
  expect(await kind.read(host, declared)).toEqual({ inputs: other });
  await kind.update(host, other, declared, ["url", "fingerprint"]);
  expect(await kind.read(host, declared)).toEqual({ inputs: declared });
  await kind.delete(host, declared);
  expect(await kind.read(host, declared)).toBe(undefined);
});

// Broken by: the HTML of a captive portal or proxy, taken for a key. apt would say that nothing is
// signed.
test("a response that is not a key is refused", async () => {
  const host = new StandInHost({ curl: curl("<html>Please log in</html>") });
  await expect(kind.create(host, declared)).rejects.toThrow(
    "https://apt.example.org/keys.asc did not return a PGP key",
  );
  expect(host.text("apt/keyrings/croft-vendor.asc")).toBe(undefined);
});
