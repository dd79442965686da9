/**
 * Runs before each lab file. It saves the diagnostics of a failure at once, since the file's
 * clean-up removes or repairs its site.
 */
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { afterEach, beforeAll } from "vitest";
import { getHooks } from "vitest/suite";
import { saveDiagnostics } from "./diagnostics.js";

const folder = process.env["CROFT_TEST_DIAGNOSTICS"];

async function saveIfFailed({ result }: { readonly result?: { state: string } }): Promise<void> {
  if (folder && result?.state === "fail" && !existsSync(folder))
    await saveDiagnostics(tmpdir(), folder);
}

afterEach(({ task }) => saveIfFailed(task));

// For a failed set-up. The hook that is added last runs first, and so before the file's own
// afterAll.
beforeAll((file) => void getHooks(file.file).afterAll.push(saveIfFailed));
