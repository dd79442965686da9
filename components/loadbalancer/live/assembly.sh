. ../../../provider/systemd.sh

socket=/run/haproxy/admin.sock

# `ask COMMAND` uses the runtime socket.
ask() { printf '%s\n' "$1" | timeout 6 socat -t 5 - "UNIX-CONNECT:$socket"; }

# Sets `$info` to what the process reports about itself, and `running_digest` prints from it which configuration it was
# started with.
read_info() { code=0 info=$(ask 'show info' 2>/dev/null) || code=$?; }

# The socket is gone, or haproxy accepts a connection but does not answer, or does not even accept it, because others
# are queued.
silent() { [ -z "$info" ] && { [ ! -S "$socket" ] || [ "$code" = 0 ] || [ "$code" = 124 ]; }; }

running_digest() { printf '%s\n' "$info" | sed -n 's/^description: *croft *//p'; }

# Reads everything for all resources of one balancer. The text has no variables, so it runs only once. Fact `silent`:
# haproxy runs but does not answer, and not because a signal has stopped it, which its service reports. Also if the
# folder of its socket is missing, since haproxy does not start without it.
read_balancer() {
  parts=/etc/haproxy/croft
  if [ -e "$parts/base.cfg" ]; then contents 0644 "$parts/base.cfg" | factf base; fi
  if [ -e /etc/haproxy/haproxy.cfg ]; then contents 0644 /etc/haproxy/haproxy.cfg | factf config; fi
  for part in "$parts"/servers/*/*; do
    case $part in *.old) continue ;; esac
    [ -f "$part" ] || continue
    backend=${part%/*}
    printf '%s\t%s\n' "${backend##*/}" "$(contents 0644 "$part" | tr '\n\000' ' \377')"
  done | factf parts
  find "$parts/servers" -mindepth 2 -maxdepth 2 ! -type d ! -name '.*' ! -name '*.old' -printf '%C@ %p\n' 2>/dev/null | factf stamps
  if command -v socat >/dev/null; then
    read_info
    if [ -n "$info" ]; then
      running_digest | factf running
      ask 'show servers state' | factf servers
      ask 'show stat -1 1 -1' | cut -d, -f1,18 | factf frontends
    elif silent; then
      main=$(systemctl show -p MainPID --value haproxy.service)
      if [ ! -d "${socket%/*}" ] || { [ "${main:-0}" != 0 ] && ! stopped "$main"; }; then
        fact silent yes
      fi
    fi
  fi
}

begin_change() {
  set -e
  parts=/etc/haproxy/croft
  config=/etc/haproxy/haproxy.cfg
  mkdir -p "$parts/servers"
}

# Before `activate` and `change`, because a balancer's servers change independently.
locked() { exec 9>/run/lock/croft-haproxy; flock 9; }

# Skips a server's file that has any other content: that server's own resource restores it afterwards.
assemble() {
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in
      "    # servers of "*)
        for part in "$parts/servers/${line#"    # servers of "}"/*; do
          case $part in *.old) continue ;; esac
          if [ -f "$part" ]; then grep -E "^    server ${part##*/} [^ ]+:[0-9]+$" "$part" || true; fi
        done ;;
    esac
  done <"$parts/base.cfg"
}

# Sends the signal directly, since systemd does not reload a masked unit.
reload() { kill -USR2 "$(systemctl show -p MainPID --value haproxy.service)"; }

# Assembles haproxy.cfg and makes the process load it. "$1" is "always" when live state must be reset too. Called
# as a condition, where "set -e" does not apply, so each step handles its own failure.
activate() {
  if [ ! -e "$parts/base.cfg" ]; then return 0; fi
  digest=$(assemble | sha256sum | cut -c1-64)
  candidate "$config" && chmod 0644 "$candidate" || return 1
  assemble | sed "s/@DIGEST@/$digest/" >"$candidate" || return 1
  haproxy -c -f "$candidate" >/dev/null || { rm -f "$candidate"; return 1; }
  sync "$candidate" && replace "$config" || return 1
  [ -d "${socket%/*}" ] || systemd-tmpfiles --create haproxy.conf || return 1
  systemctl is-active -q haproxy.service || return 0
  read_info
  # A stopped process cannot hand over to a new one, so a reload would not work.
  if silent; then
    progress "haproxy does not answer: restarting it"
    wake_unit haproxy.service
    systemctl restart haproxy.service || return 1
  else
    if [ "$1" != always ] && [ "$(running_digest)" = "$digest" ]; then return 0; fi
    reload || return 1
  fi
  end=$(($(date +%s) + 10))
  until read_info && [ "$(running_digest)" = "$digest" ]; do
    if [ "$(date +%s)" -gt "$end" ]; then
      echo "haproxy did not load its new configuration within 10 seconds" >&2
      journalctl -q --since=-15s --no-pager -o cat -u haproxy.service | grep ALERT >&2
      return 1
    fi
    sleep 0.2
  done
}

# Writes stdin to "$1" and activates the result. The change is rolled back if haproxy rejects it, or cannot start because
# another process has its port: otherwise the balancer would not start at the next boot.
change() {
  rm -f "$1.old"
  if [ -f "$1" ]; then cp -p "$1" "$1.old"; fi
  put 0644 "$1"
  if activate "$2"; then
    rm -f "$1.old"
    return 0
  fi
  if [ -e "$1.old" ]; then mv "$1.old" "$1"; else rm -f "$1"; fi
  activate changed 2>/dev/null || true
  return 1
}
