# Writes the resolv.conf for pods: the node's own, without search domains that have a wildcard record.
#
# A pod tries every search domain before the name itself (ndots:5), so such a domain would answer for every outside name. A lower
# ndots would send "db.blog" to the internet first. Other search domains stay, so that short names keep working.
set -euf
# kubeadm names systemd-resolved's upstream file there, on a node that has one.
source=$(sed -n 's/^resolvConf: //p' /var/lib/kubelet/config.yaml 2>/dev/null) || :
[ -e "$source" ] || source=/etc/resolv.conf
[ -e "$source" ] || source=/dev/null
mkdir -p "${TARGET%/*}" "${WILDCARDS%/*}"

# A wildcard is remembered, because the DNS server may still be down when the node boots after a power cut.
has_wildcard() {
  grep -qsxF -- "$1" "$WILDCARDS" && return
  RES_OPTIONS="timeout:1 attempts:1" timeout 3 getent ahosts "croft-wildcard-probe.${1%.}." >/dev/null || return
  printf '%s\n' "$1" >>"$WILDCARDS"
}

while read -r keyword rest || [ -n "$keyword" ]; do
  if [ "$keyword" = search ]; then
    kept=
    for domain in $rest; do has_wildcard "$domain" || kept="$kept $domain"; done
    [ -z "$kept" ] || printf 'search%s\n' "$kept"
  else
    printf '%s\n' "$keyword${rest:+ $rest}"
  fi
done <"$source" >"$TARGET.$$"
mv -f "$TARGET.$$" "$TARGET"
