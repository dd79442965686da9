import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { renderBlock, renderPartition, RENDERED_NOTHING } from "../../lab/twin/fault-rules";
import { has } from "../support/prerequisites";

// Not proved here: that packets are dropped. test/lab does that.

test("a partition drops packets from and to the other hosts", () => {
  expect(renderPartition(["10.77.0.12", "10.77.0.13"])).toBe(
    [
      "add table inet croft_fault",
      "delete table inet croft_fault",
      "table inet croft_fault {",
      "  chain incoming {",
      "    type filter hook prerouting priority -400; policy accept;",
      "    ip saddr { 10.77.0.12, 10.77.0.13 } drop",
      "  }",
      "  chain outgoing {",
      "    type filter hook postrouting priority 400; policy accept;",
      "    ip daddr { 10.77.0.12, 10.77.0.13 } drop",
      "  }",
      "}",
      "",
    ].join("\n"),
  );
});

test("blocking SSH leaves everything else alone", () => {
  expect(renderBlock("ssh").match(/.*drop/g)).toEqual(['    iifname "eth0" tcp dport 22 drop']);
  expect(renderBlock("all").match(/.*drop/g)).toEqual([
    '    iifname "eth0" drop',
    '    oifname "eth0" drop',
  ]);
});

test.runIf(has("nft")).each([
  ["block ssh", renderBlock("ssh")],
  ["block all", renderBlock("all")],
  ["partition", renderPartition(["10.77.0.12"])],
  ["nothing", RENDERED_NOTHING],
])("nft accepts the rules: %s", (_, rules) => {
  // In its own network namespace: nft checks against the kernel, and must not touch the
  // workstation's rules.
  const asRoot = process.getuid?.() === 0 ? [] : ["--map-root-user"];
  execFileSync("unshare", [...asRoot, "--net", "/usr/sbin/nft", "--check", "-f", "-"], {
    input: rules,
  });
});
