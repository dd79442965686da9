# What the upgrade of $release does on hosts, besides its backup.

. ../hold.sh

get_path() {
  on_node
  administer
  bounded get --raw "$path"
}

# Creates or replaces the objects on stdin.
apply_objects() {
  on_node
  administer
  kubectl apply --server-side --force-conflicts --validate=false -f - >/dev/null
}

remove_record() {
  on_node
  administer
  kubectl -n "$namespace" delete configmap "$name" --ignore-not-found >/dev/null
}

# Prints the status of a GET of $url, or 000. The headers are those of the reverse proxy: many applications refuse another
# host name, or redirect to HTTPS, before they need their database. /dev/full ends the request at the first byte of the body.
ask_web_app() {
  curl -q -sN --globoff --noproxy '*' --max-time 10 -o /dev/full -w '%{http_code}' \
    -H "Host: $hostname" -H 'X-Forwarded-Proto: https' "$url" || :
}
