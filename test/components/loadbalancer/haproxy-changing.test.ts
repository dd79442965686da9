/**
 * How a balancer's files change on its host. `haproxy` is a stand-in that accepts everything and
 * does not run.
 */
import { expect, test } from "vitest";
import { kind } from "#components/loadbalancer/kinds/haproxy-server/kind";
import { StandInHost } from "../kubernetes/stand-in-host";
import { access } from "../../provider/support/world";

const inputs = {
  access,
  backend: "api",
  server: "n1",
  address: "10.9.8.1",
  port: 6443,
  administration: "ready",
};
const line = "    server n1 10.9.8.1:6443\n";
const base = "backend api\n    # servers of api\n";

// Broken by: copying or renaming over a folder, which fails every time.
test.each([
  ["nothing", {}],
  ["older files", { "haproxy/haproxy.cfg": "", "haproxy/croft/servers/api/n1": "" }],
  ["folders", { "haproxy/haproxy.cfg/kept": "", "haproxy/croft/servers/api/n1/kept": "" }],
])("a server's line reaches the configuration in place of %s", async (_, files) => {
  const binaries = { haproxy: ":", systemctl: "exit 1", "systemd-tmpfiles": ":" };
  const host = new StandInHost(binaries, { "haproxy/croft/base.cfg": base, ...files });
  await kind.create(host, inputs);
  expect(host.text("haproxy/croft/servers/api/n1")).toBe(line);
  expect(host.text("haproxy/haproxy.cfg")).toBe(base + line);
});

// Broken by: assembling whatever is there. haproxy then refuses every configuration, and the server
// is never restored.
test("another server's file that somebody has filled with nonsense is skipped", async () => {
  const binaries = { haproxy: "! grep -q evil $3", systemctl: "exit 1", "systemd-tmpfiles": ":" };
  const files = { "haproxy/croft/base.cfg": base, "haproxy/croft/servers/api/n2": "evil\n" };
  const host = new StandInHost(binaries, files);
  await kind.create(host, inputs);
  expect(host.text("haproxy/haproxy.cfg")).toBe(base + line);
});

// Broken by: restoring only the part. The next boot would find a configuration that haproxy cannot
// start with.
test("a configuration that haproxy cannot start with does not stay", async () => {
  const binaries = {
    haproxy: ":",
    systemctl: '[ "$1" != restart ] || { echo "cannot bind socket" >&2; exit 1; }',
    "systemd-tmpfiles": ":",
  };
  const host = new StandInHost(binaries, { "haproxy/croft/base.cfg": base });
  await expect(kind.create(host, inputs)).rejects.toThrow("cannot bind socket");
  expect(host.text("haproxy/haproxy.cfg")).toBe(base);
});
