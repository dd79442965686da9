# `request URL OPTION...`: asks a web app for at most `$remaining` seconds. The request is a GET,
# since applications answer HEAD without their database, or not at all. /dev/full ends it at the
# first byte of the body. Only these lines leave the host: others have cookies.
request() {
  {
    curl -q -skvN --globoff --noproxy '*' --max-time "$remaining" -o /dev/full \
      -w '\n* code: %{http_code}\n* bytes sent: %{size_request}\n* sent at: %{time_pretransfer}\n* ended at: %{time_total}\n' "$@"
    echo "* exit: $?"
  } 2>&1 | sed -nE 's/^\* +((code|bytes sent|sent at|ended at|exit|subject|start date|expire date): )/\1/p'
}

# With the headers of the reverse proxy: many applications refuse another host name, or redirect to
# HTTPS, before they need their database.
request_backend() { request "$url" -H "Host: $hostname" -H 'X-Forwarded-Proto: https'; }
