#!/bin/sh
# Runs dnsmasq with these arguments, and with the router as its upstream. /etc/resolv.conf does not tell: once the router
# hands out the site's servers, it names this very host.
set -eu

router=$({ ip -4 route show default; ip -6 route show default; } |
  sed -n 's/.* via \(fe80:[^ ]*\) dev \([^ ]*\).*/\1%\2/p; s/.* via \([^ ]*\) dev .*/\1/p' | head -n 1)
if [ -z "$router" ]; then
  echo "this host has no default gateway to ask for other names; write a server's address in dns.upstream" >&2
  exit 1
fi
exec /usr/sbin/dnsmasq "$@" --server="$router"
