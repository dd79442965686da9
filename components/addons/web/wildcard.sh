# One certificate for all pages, by DNS-01. On a host, this takes the name of certificates.sh, and is called like it.
set -eu
# There, the other one is renewal.sh. Its loop calls this one for what is due.
if [ "$#" = 0 ]; then . "${0%/*}/renewal.sh"; fi
umask 077
export HOME=/root KUBECONFIG=/etc/kubernetes/admin.conf
. "${0%/*}/settings"

# Some providers have their token in a URL, which lego's errors repeat. Short values are settings, and part of many words.
without_secrets() {
  awk -v secrets="$secrets" '
    BEGIN { split(secrets, names) }
    {
      for (n in names) {
        value = ENVIRON[names[n]]
        for (seen = ""; length(value) >= 8 && (at = index($0, value)); $0 = substr($0, at + length(value)))
          seen = seen substr($0, 1, at - 1) "[" names[n] "]"
        $0 = seen $0
      }
      print
    }'
}

mkdir -p "$accounts/v5"
# Some providers hold one proof at a time.
exec 9>"$accounts/lock"
flock 9
made=$(mktemp -d "$work/croft-certificate.XXXXXX")
trap 'rm -rf "$made"' EXIT
ln -s "$accounts/v5" "$made/accounts"
if [ -e "${0%/*}/authority.pem" ]; then export LEGO_CA_CERTIFICATES="${0%/*}/authority.pem"; fi
(
  # shellcheck source=/dev/null
  . "$variables"
  # lego waits for the proof at the provider's own servers only: a resolver remembers for long that there was none.
  "$lego" run --accept-tos --server "$server" --email "$email" --path "$made" --cert.name pages --domains "$2" \
    --dns "$provider" --dns.resolvers "$resolvers" --dns.propagation.disable-rns 2>&1 | without_secrets >&2
)
# The pipe has hidden whether lego has failed.
[ -s "$made/certificates/pages.crt" ]
kubectl create secret tls "${1#*/}" --namespace "${1%/*}" --dry-run=client -o yaml \
  --cert "$made/certificates/pages.crt" --key "$made/certificates/pages.key" |
  kubectl label --local -f - -o yaml "$label=yes" |
  kubectl annotate --local -f - -o yaml "$label-server=$server" "$label-name=$2" |
  kubectl apply --server-side --force-conflicts --field-manager=croft -f - >/dev/null
