#!/bin/sh
# Knows POSTGRES_USER, _PASSWORD and _DB, each also with _FILE, and PGDATA.
# As in the official image, the first three count only while there is no database yet.
set -eu

case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"

mkdir -p "$PGDATA"
# A chart may mount an empty folder at /var/run, and the server does not start without the folder of its socket.
mkdir -p /var/run/postgresql || :
if [ "$(id -u)" = 0 ]; then
  find "$PGDATA" ! -user postgres -exec chown postgres:postgres {} +
  exec setpriv --reuid=postgres --regid=postgres --clear-groups "$0" "$@"
fi
chmod 0700 "$PGDATA"

# Prints a variable, or else the second argument.
setting() {
  file=
  eval "file=\${POSTGRES_$1_FILE:-}"
  if [ -n "$file" ]; then cat "$file"; else eval "printf %s \"\${POSTGRES_$1:-\$2}\""; fi
}

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  user=$(setting USER postgres) password=$(setting PASSWORD "")
  database=$(setting DB "$user")
  if [ -z "$password" ]; then
    echo "a new database needs POSTGRES_PASSWORD" >&2
    exit 1
  fi
  # Since 18, the official image makes no new database in its default place beside an older one, or an unused volume.
  home=/var/lib/postgresql
  if [ "$PGDATA" = "$home/$PG_MAJOR/docker" ] &&
    { cat $home/PG_VERSION $home/data/PG_VERSION "$home"/*/docker/PG_VERSION 2>/dev/null | grep -q . || mountpoint -q $home/data; }; then
    echo "$home has the data or the volume of another version" >&2
    exit 1
  fi
  # Clients inside the container need no password.
  printf '%s\n' "$password" |
    initdb --username="$user" --pwfile=/dev/stdin --auth=trust --set=listen_addresses='*'
  echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
  # Single-user mode opens no socket, so no health check passes before the database exists.
  [ "$database" = postgres ] ||
    printf 'CREATE DATABASE "%s"\n' "$(printf %s "$database" | sed 's/"/""/g')" |
    postgres --single -c exit_on_error=on postgres
fi
exec "$@"
