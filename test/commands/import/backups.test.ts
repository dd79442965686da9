import { expect, test } from "vitest";
import { imported } from "../../support/compose";

test.each([
  ["backups and a volume", "[data:/data]", { to: "ssh://u@box.example.com/./home" }, true],
  ["backups and no volume", "[]", { to: "ssh://u@box.example.com/./home" }, false],
  ["a volume and no backups", "[data:/data]", undefined, false],
])("an import with %s", (_, volumes, backups, isAdded) => {
  const hostKey =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
  const services = `shop: { image: "shop:1", volumes: ${volumes} }\nvolumes: { data: {} }`;
  const { said } = imported(services, {}, { backups: backups && { ...backups, hostKey } });
  expect(said.includes("It is backed up every night")).toBe(isAdded);
});
