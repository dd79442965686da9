/**
 * Debian's Chromium without a window, for what only a browser shows: logins, cookies, redirects and
 * trust in the site's CA.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { stderrProgress } from "#lab/progress";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { run } from "#lab/twin/run";

/** How a device in the home network finds and trusts a site's web apps. */
export interface BrowserArgs {
  /** `web.domain`. No name outside it resolves. */
  readonly domain?: string;
  /** What the names in the domain resolve to: a load balancer, or the only worker. */
  readonly address?: string;
  /** In place of those two: a command that runs Chromium with a resolver that knows the names. */
  readonly launcher?: string;
  /**
   * The root certificate as PEM: the stack output `webAuthority`. @default absent: for plain HTTP
   */
  readonly authority?: string;
}

/**
 * Gives `use` a tab in a new profile, and closes the browser afterwards. Certificates are verified.
 * Installs Chromium if it is missing.
 * @throws Error of `use`, with the URL and the text of the tab at that moment
 */
export async function withBrowser<T>(
  { domain, address, launcher = "", authority }: BrowserArgs,
  use: (page: Page) => Promise<T>,
): Promise<T> {
  await ensureWorkstation(stderrProgress(), [
    ["chromium", "chromium"],
    ["certutil", "libnss3-tools"],
  ]);
  const home = mkdtempSync(join(tmpdir(), "croft-browser-"));
  try {
    if (authority !== undefined) await trust(authority, home);
    const executablePath = join(home, "chromium");
    writeFileSync(executablePath, `#!/bin/sh\nexec ${launcher} /usr/bin/chromium "$@"\n`, {
      mode: 0o755,
    });
    const browser = await chromium.launch({
      executablePath,
      env: { PATH: process.env["PATH"], HOME: home },
      args: launcher ? [] : [`--host-resolver-rules=MAP *.${domain} ${address}, MAP * ~NOTFOUND`],
    });
    try {
      const page = await browser.newPage();
      page.setDefaultTimeout(60_000);
      return await use(page).catch(async (cause: unknown) => {
        const text = await page.innerText("body", { timeout: 5000 }).catch(() => "");
        throw new Error(`the browser is at ${page.url()}\n${text.slice(0, 2000)}`, { cause });
      });
    } finally {
      await browser.close();
    }
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

/** @see chromium.googlesource.com/chromium/src, docs/linux/cert_management.md */
async function trust(authority: string, home: string): Promise<void> {
  const store = join(home, ".pki", "nssdb");
  mkdirSync(store, { recursive: true });
  const database = ["-d", `sql:${store}`];
  await run("certutil", [...database, "-N", "--empty-password"]);
  await run("certutil", [...database, "-A", "-a", "-n", "site", "-t", "C,,"], { input: authority });
}
