/**
 * The unit's commands with Debian's inadyn and a simulated Cloudflare, in a network that has only a
 * loopback interface. Not proved here: systemd, which test/lab/web/access.test.ts has.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { DynamicDns } from "#components/mesh/endpoint-schema";
import {
  dynamicDnsFile,
  dynamicDnsUnit,
  renderDynamicDns,
} from "#components/mesh/render-dynamic-dns";
import { certifiedFor } from "../../support/certificate";
import { needs } from "../../support/prerequisites";

needs("inadyn", "namespaces", "python");

const api = "api.cloudflare.com";
const cloudflare = { provider: "cloudflare", username: "example.org" };

const commandOf = (key: string) =>
  new RegExp(`^${key}=(.*)`, "m")
    .exec(dynamicDnsUnit)![1]!
    .replaceAll(dynamicDnsFile, "inadyn.conf")
    .replace(/\/(run|var\/lib)\/croft-dynamic-dns/g, ".");

/** Runs a script beside the simulation. An hour of the configuration takes a second. */
function run(account: DynamicDns, script: string) {
  const cwd = mkdtempSync(join(tmpdir(), "croft-inadyn-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const { certificate, key } = certifiedFor(api, -1, 1);
  const configuration = renderDynamicDns(
    "home.example.org",
    { ...account, checkIp: `https://${api}/ip` },
    "token",
  );
  const files = {
    "identity.pem": certificate + key,
    "inadyn.conf": `ca-trust-file = identity.pem\n${configuration.replace("= 3600\n", "= 1\n")}`,
    hosts: `127.0.0.1 ${api} home.example.org\n`,
    address: "198.51.100.1",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const text = `set -e; exec 2>&1; ip link set lo up; mount --bind hosts /etc/hosts; python3 "$0"\n${script}`;
  const server = resolve("test/components/mesh/cloudflare.py");
  const { status, stdout } = spawnSync(
    "unshare",
    ["--net", "--mount", "--pid", "--kill-child", "sh", "-c", text, server],
    { cwd, encoding: "utf8", timeout: 50_000, killSignal: "SIGKILL" },
  );
  return { status, output: stdout };
}

test.each([
  ["an unknown zone", { ...cloudflare, username: "exmaple.org" }],
  ["an unreachable provider", { provider: "https://127.0.0.1:444/nic/update", username: "me" }],
])("the service does not start with %s, nor at the second attempt", (_, account) =>
  expect(run(account, `${commandOf("ExecCondition")} || ${commandOf("ExecCondition")}`)).toEqual({
    status: 1,
    output: expect.stringContaining("error: the name was not updated; check mesh.dynamicDns"),
  }),
);

test("Cloudflare gets a new address although the look-up of the zone has failed once", () => {
  const { status, output } = run(
    cloudflare,
    `${commandOf("ExecCondition")}
    grep -x 198.51.100.1 record
    echo 198.51.100.2 >address; touch outage
    ${commandOf("ExecStart")} &
    while [ -e outage ]; do sleep 0.1; done
    for check in $(seq 15); do
      sleep 1; kill -USR2 $!
      if grep -x 198.51.100.2 record; then exit 0; fi
    done
    exit 1`,
  );
  expect(status, output).toBe(0);
});
