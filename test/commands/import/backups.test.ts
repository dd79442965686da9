import { expect, test } from "vitest";
import { withReleaseBackup } from "../../../commands/import/backups";
import { imported } from "../../support/compose";

test.each([
  [
    "backups:\n  to: a # far\n\n# next\nweb: {}\n",
    "backups:\n  to: a # far\n  releases: { shop: {} }\n\n# next\nweb: {}\n",
  ],
  ["backups:\n  to: a", "backups:\n  to: a\n  releases: { shop: {} }\n"],
  ["backups: { to: a }\n", "backups: { to: a, releases: { shop: {} } }\n"],
  ["backups:\n  releases: {}\n", "backups:\n  releases: { shop: {} }\n"],
  [
    "backups:\n  releases: { wiki: {} } # one\n",
    "backups:\n  releases: { wiki: {}, shop: {} } # one\n",
  ],
  [
    "backups:\r\n  releases:\r\n    wiki:\r\n      before: { db: x }\r\n  to: a\r\n",
    "backups:\r\n  releases:\r\n    wiki:\r\n      before: { db: x }\r\n    shop: {}\r\n  to: a\r\n",
  ],
  ["web: {}\n", undefined],
])("%j becomes %j", (text, edited) => expect(withReleaseBackup(text, "shop")).toBe(edited));

test.each([
  ["backups and a volume", "[data:/data]", { to: "ssh://u@box.example.com/./home" }, true],
  ["backups and no volume", "[]", { to: "ssh://u@box.example.com/./home" }, false],
  ["a volume and no backups", "[data:/data]", undefined, false],
])("an import with %s", (_, volumes, backups, isAdded) => {
  const hostKey =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
  const services = `shop: { image: "shop:1", volumes: ${volumes} }\nvolumes: { data: {} }`;
  const { said } = imported(services, {}, { backups: backups && { ...backups, hostKey } });
  expect(said.includes("It is in `backups.releases`")).toBe(isAdded);
});
