/**
 * Croft's own client certificate under the real engine. test/lab/upgrades/released-rollback shows
 * that an API server accepts its substitute.
 */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { standInProject } from "../../support/engine-project";
import { has } from "../../support/prerequisites";

/**
 * Writes the certificates into a file if they are known. Another lifetime makes the engine replace
 * them, as a renewal does.
 */
const program = (hours: number) => `
  const compiled = (name) => require(${JSON.stringify(resolve("dist/components/kubernetes"))} + "/" + name);
  compiled("certificate-lifetimes").leafLifetime.validityPeriodHours = ${hours};
  const { authority, superAdministrator } = new (compiled("cluster-authorities").ClusterAuthorities)("site");
  require("@pulumi/pulumi").all([authority, superAdministrator.certificate])
    .apply((pems) => require("node:fs").writeFileSync("seen.json", JSON.stringify(pems)));
`;

// Broken by: passing the plugin's output on as it is, or by issuing a substitute in every preview.
test.runIf(has("engine"))(
  "only the preview of a renewal gets a substitute, which has the same identity",
  { timeout: 300_000 },
  async () => {
    const project = standInProject(program(20_000));
    const file = join(project.folder, "seen.json");
    const seenIn = async (operation: "preview" | "up") => {
      rmSync(file, { force: true });
      await project[operation]();
      const pems = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as string[]) : [];
      return pems.map((pem) => new X509Certificate(pem));
    };
    await project.pulumi("stack", "init", "trial");
    expect(await seenIn("preview")).toEqual([]);
    const [ca, first] = await seenIn("up");

    project.program(program(21_000));
    const [, substitute] = await seenIn("preview");
    expect(substitute!.verify(ca!.publicKey)).toBe(true);
    expect(substitute!.publicKey.equals(first!.publicKey)).toBe(true);
    expect([substitute!.subject, substitute!.issuer]).toEqual([first!.subject, ca!.subject]);

    const [, renewed] = await seenIn("up");
    expect(Date.parse(renewed!.validTo) - Date.parse(renewed!.validFrom)).toBe(21_000 * 3_600_000);
    const [, later] = await seenIn("preview");
    expect(later!.serialNumber).toBe(renewed!.serialNumber);
  },
);
