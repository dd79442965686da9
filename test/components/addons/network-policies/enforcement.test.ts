/**
 * What a read makes of a node's answers. The real commands are run in test/kernel/network-policies.
 */
import { expect, test } from "vitest";
import { kind } from "#components/addons/network-policies/kinds/enforcement/kind";
import { StandInHost } from "../../kubernetes/stand-in-host";
import { access } from "../../kubernetes/fake-session";

const declared = { access: access("solo"), problems: [] };

/**
 * @param lacks words for what the node lacks; restarting the unit brings back its rules and the
 * table
 */
function node(...lacks: ("enforcer" | "nft_queue" | "rules" | "table")[]) {
  const commands = {
    nft: `case "$*" in
      list*) [ ! -e "$host/lacks/table" ] ;;
      *queue*) [ ! -e "$host/lacks/nft_queue" ] ;;
    esac`,
    iptables: '[ ! -e "$host/lacks/rules" ]',
    ip6tables: ":",
    systemctl: 'echo "$*" >"$host/said"; rm -f "$host/lacks/table" "$host/lacks/rules"',
    uname: "echo 6.1.0-own",
  };
  // The columns of /proc/net/netfilter/nfnetlink_queue begin with the number of the queue.
  const queues = `  980   2001     0 2   128\n${lacks.includes("enforcer") ? "" : "   98   2002     0 2   128\n"}`;
  const files = Object.fromEntries(lacks.map((what) => [`lacks/${what}`, ""]));
  return new StandInHost(commands, { ...files, "netfilter/nfnetlink_queue": queues });
}

test.each([
  [[], []],
  [["enforcer"], ["kube-network-policies is not running"]],
  [["table"], ["the nftables table of kube-network-policies is missing"]],
  [["rules"], ["the rules of croft-network-policies.service are missing"]],
] as const)("a node that lacks %j has the problems %j", async (lacks, problems) =>
  expect(await kind.read(node(...lacks), declared)).toEqual({
    inputs: { ...declared, problems },
    warnings: [],
  }),
);

// Broken by: a difference, which no run could ever remove.
test("a kernel that cannot enforce is a warning", async () =>
  expect(await kind.read(node("table", "nft_queue"), declared)).toEqual({
    inputs: declared,
    warnings: [
      expect.stringMatching(/^solo: its kernel 6.1.0-own has no module nft_queue, .* not isolated/),
    ],
  }));

test("the unit is restarted only if rules are missing", async () => {
  const [sound, flushed] = [node(), node("table")];
  for (const host of [sound, flushed]) await kind.create(host, declared);
  expect([sound.text("said"), flushed.text("said")]).toEqual([
    undefined,
    "restart croft-network-policies.service\n",
  ]);
});
