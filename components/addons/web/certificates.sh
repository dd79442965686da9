# Certificates of the site's pages, by ACME. Each is a Secret of the cluster: every Traefik reads it, and it survives any host.
#   certificates.sh NAMESPACE/SECRET NAME   gets one now
#   certificates.sh                         renews all of them in time, for ever
set -eu
umask 077
export HOME=/root KUBECONFIG=/etc/kubernetes/admin.conf
. "${0%/*}/settings"

# The server's visit comes in through any Traefik, which passes it on to the host that asks: this one.
answer_here() {
  slice="--namespace=$namespace endpointslice $service"
  known=$(kubectl get $slice --ignore-not-found -o 'jsonpath={.endpoints[0].addresses[0]}')
  if [ "$known" != "$address" ]; then
    kubectl apply -f - >/dev/null <<END
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { namespace: "$namespace", name: "$service", labels: { kubernetes.io/service-name: "$service" } }
addressType: $family
endpoints: [{ addresses: ["$address"], conditions: { ready: true } }]
ports: [{ port: $port }]
END
    # Traefik takes over what has changed every two seconds.
    sleep 5
  fi
  # "Bad gateway" is Traefik's answer while nobody listens here yet. Without any answer, the server's will say more.
  attempt=0
  until [ "$attempt" = 30 ] ||
    [ "$(curl -s -m 5 -o /dev/null -w '%{http_code}' "http://$front/.well-known/acme-challenge/")" = 502 ]; do
    attempt=$((attempt + 1))
    sleep 2
  done
}

certify() {
  mkdir -p "$accounts"
  # There is one port for the server's visits.
  exec 9>"$accounts/lock"
  flock 9
  answer_here
  made=$(mktemp -d "$work/croft-certificate.XXXXXX")
  trap 'rm -rf "$made"' EXIT
  # Debian's lego does not know its version. lego 5 has its options after the command, and keeps accounts in another form.
  if LEGO_PATH=$made lego run --help | grep -q -e --http.address; then
    before=run option=--http.address after='' account=$accounts/v5
    mkdir -p "$account"
  else
    before='' option=--http.port after=run account=$accounts
  fi
  # Only the account stays on the host. Another host makes one of its own.
  ln -s "$account" "$made/accounts"
  if [ -e "${0%/*}/authority.pem" ]; then export LEGO_CA_CERTIFICATES="${0%/*}/authority.pem"; fi
  # lego 5 says on stdout why it has failed.
  lego $before --accept-tos --server "$server" --email "$email" --path "$made" \
    --http "$option" "$listen:$port" --domains "$2" $after >&2
  kubectl create secret tls "${1#*/}" --namespace "${1%/*}" --dry-run=client -o yaml \
    --cert "$made/certificates/$2.crt" --key "$made/certificates/$2.key" |
    kubectl label --local -f - -o yaml "$label=yes" |
    kubectl annotate --local -f - -o yaml "$label-server=$server" "$label-name=$2" |
    kubectl apply --server-side --force-conflicts --field-manager=croft -f - >/dev/null
}

# Whether two thirds of its life are over. Lives get shorter, so no number of days is right.
due() {
  times=$(printf '%s' "$1" | base64 -d | openssl x509 -noout -startdate -enddate) || return 0
  start=$(date -d "$(printf '%s' "$times" | sed -n 's/^notBefore=//p')" +%s)
  end=$(date -d "$(printf '%s' "$times" | sed -n 's/^notAfter=//p')" +%s)
  [ "$(date +%s)" -gt "$((end - (end - start) / 3))" ]
}

# Of all control planes, the one that Kubernetes' own controllers run on.
leads() {
  case $(kubectl get lease kube-controller-manager --namespace=kube-system -o 'jsonpath={.spec.holderIdentity}') in
    "$(uname -n)"_*) ;;
    *) return 1 ;;
  esac
}

if [ "$#" = 2 ]; then
  certify "$@"
  exit
fi
while :; do
  if leads; then
    kubectl get secrets --all-namespaces -l "$label" -o "jsonpath=$list" |
      while read -r secret _ name certificate; do
        if due "$certificate"; then sh "$0" "$secret" "$name" </dev/null || :; fi
      done
  fi
  # Some authorities certify for one day, which leaves eight hours.
  sleep 3600
done
