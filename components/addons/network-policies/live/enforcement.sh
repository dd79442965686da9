. ../../../../provider/waiting.sh
. ../../../kubernetes/live/pods/containers.sh

# The enforcer opens its queue after it has tried to write its table.
reads_queue() { grep -qs "^ *$POLICY_QUEUE " /proc/net/netfilter/nfnetlink_queue; }

has_table() { nft list table $POLICY_TABLE >/dev/null 2>&1; }

# Whether the kernel refuses a rule with `queue`, and only that. nft commits nothing with --check.
lacks_queues() {
  chain="add table inet croft-probe; add chain inet croft-probe probe"
  nft --check "$chain" 2>/dev/null && ! nft --check "$chain; add rule inet croft-probe probe queue num $POLICY_QUEUE" 2>/dev/null
}

has_node_rules() {
  iptables --wait -C $OWN_NODE_RULE 2>/dev/null || return 1
  [ -e /proc/net/if_inet6 ] || return 0
  ip6tables --wait -C $OWN_NODE_RULE 2>/dev/null && ip6tables --wait -C $LINK_LOCAL_RULE 2>/dev/null
}

lost_rules() {
  has_node_rules || echo "the rules of $POLICY_UNIT are missing"
  if reads_queue && ! has_table && ! lacks_queues; then echo "the nftables table of $ENFORCER is missing"; fi
}

problems() {
  reads_queue || echo "$ENFORCER is not running"
  lost_rules
}

enforces() { [ -z "$(problems)" ]; }

# Fact `problems`, one per line. Fact `unable`: the release of a kernel that cannot enforce policies.
read_enforcement() {
  problems | factf problems
  if ! has_table && lacks_queues; then fact unable "$(uname -r)"; fi
}

await_enforcement() {
  if [ -n "$(lost_rules)" ]; then
    progress "restarting $POLICY_UNIT"
    systemctl restart $POLICY_UNIT || exit 1
  fi
  progress "waiting for $ENFORCER"
  await $ENFORCER_SECONDS "$ENFORCER" enforces && return
  problems >&2
  last_log_line $ENFORCER >&2
  echo "see why with \`npx croft kubectl -- -n kube-system describe pods -l app.kubernetes.io/name=$ENFORCER\`, and run \`npx croft up\` again" >&2
  exit 1
}
