# These run in PostgreSQL's own images. The volume is at /volume, with the data of $old_major in $old_folder, and those of
# $new_major in $new_folder. A line that begins with "fact", "note", "step" or "error" is for Croft.

fail() { echo "error $*"; exit 1; }
sql() { psql -XqAt -v ON_ERROR_STOP=1 -v VERBOSITY=terse "$@"; }
list_databases() { sql -d template1 -c "select datname from pg_database where datname <> 'template0' order by 1"; }

# A variable of the image, or the file that its _FILE names, or else $2.
setting() {
  value='' file=''
  eval "value=\${$1:-\$2} file=\${${1}_FILE:-}"
  if [ -n "$file" ]; then cat "$file"; else printf %s "$value"; fi
}

# In the running container: what the checks and the two temporary servers have to know.
describe_server() {
  set -eu
  PGUSER=$(setting POSTGRES_USER postgres) PGPASSWORD=$(setting POSTGRES_PASSWORD "")
  export PGUSER PGPASSWORD
  sql -d template1 -c "select 'fact superuser ' || rolname from pg_roles where oid = 10
    union all select 'fact libraries ' || current_setting('shared_preload_libraries')
    union all select 'fact checksums ' || current_setting('data_checksums')
    union all select unnest(array['fact encoding ' || pg_encoding_to_char(encoding), 'fact collate ' || datcollate, 'fact ctype ' || datctype])
      from pg_database where datname = 'template0'
    union all select 'fact mebibytes ' || ceil(sum(pg_database_size(oid)) / 1048576) from pg_database"
  extensions=$(list_databases | while IFS= read -r name; do PGDATABASE=$name sql -c 'select extname from pg_extension' || exit; done)
  echo "fact extensions $(echo "$extensions" | sort -u | tr '\n' ' ')"
}

# Prints the folder below $1 with the data of version $2 that were used last; nothing if there is none.
find_data() (
  cd "$1" || exit
  find . -maxdepth 5 -path '*/global/pg_control' ! -path '*.croft-*' -exec ls -t {} + | while IFS= read -r control; do
    [ "$(cat "${control%/*/*}/PG_VERSION")" != "$2" ] || printf '%s\n' "${control%/*/*}"
  done | head -n 1
)

locate_data() {
  set -eu
  [ "$old_folder" != '?' ] || old_folder=$(find_data /volume "$old_major")
  old=/volume/$old_folder new=/volume/$new_folder
  draft=$new.croft-converting mark=croft-converted
}

# In the new image, while the old version runs. Without the fact `owner`, there is nothing to convert.
check_conversion() {
  locate_data
  ls /volume >/dev/null
  if [ "$(cat "$new/PG_VERSION" 2>/dev/null)" = "$new_major" ] && { [ ! -e "$new/$mark" ] || [ ! -e "$old/PG_VERSION" ]; }; then
    echo "note its data are those of PostgreSQL $new_major already, and are left alone"
    return
  fi
  [ -n "$(find /volume -type f | head -n 1)" ] || return 0
  [ "$(cat "$old/PG_VERSION" 2>/dev/null)" = "$old_major" ] || fail "its volume has no data of PostgreSQL $old_major where PGDATA points"
  [ -e "$new/$mark" ] || [ -z "$(ls -A "$new" 2>/dev/null)" ] || fail "the PGDATA of the new version is not empty; $update_advice"
  [ -z "$silence" ] || fail "the present server must be running for the checks, and has not answered: $silence"
  if [ -L "$old/pg_wal" ] || [ -n "$(ls -A "$old/pg_tblspc")" ]; then fail "it has a tablespace, or its WAL elsewhere; convert it yourself"; fi
  owner=$(stat -c %u "$old/PG_VERSION") user=$(id -u)
  [ "$user" != 0 ] || user=$(id -u postgres)
  [ "$user" = "$owner" ] || fail "its files belong to the user $owner, and the new image runs as $user; choose the same variant of the image"
  for name in $extensions; do
    [ "$name" != timescaledb ] || fail "TimescaleDB has a procedure of its own; convert it yourself"
    [ -e "$(pg_config --sharedir)/extension/$name.control" ] || fail "the new image lacks the extension $name; choose an image that has it, or drop it"
  done
  discard_earlier
  # With the new server's WAL.
  needed=$((mebibytes + mebibytes / 10 + 512 + reserved)) free=$(df -Pm /volume | awk 'NR == 2 { print $4 }')
  [ "$free" -ge "$needed" ] || fail "the disk of its volume has $free MiB free, and needs $needed MiB for the converted copy"
  list_libraries | while read -r name; do
    has_library "$name" || echo "note the new image lacks the library $name, which is no longer preloaded"
  done
  make_parent
  echo "fact owner $(stat -c '%u %g' "$old/PG_VERSION")"
}

list_libraries() { printf '%s\n' "$libraries" | tr ',' '\n' | tr -d ' "' | sed '/^$/d'; }

has_library() (
  cd "$(pg_config --pkglibdir)" || exit
  [ -f "${1#\$libdir/}" ] || [ -f "${1#\$libdir/}.so" ]
)

# The images give only PGDATA to their user, so the rest of the volume may belong to root. `try_server` reports a failure.
make_parent() {
  mkdir -p "${new%/*}" 2>/dev/null || return 0
  [ -n "$(find "${new%/*}" -type f | head -n 1)" ] || chown "$(stat -c %u:%g "$old/PG_VERSION")" "${new%/*}" 2>/dev/null || :
}

# The old version has run since an earlier conversion. Only a server with clients leaves a postmaster.opts.
discard_earlier() {
  rm -rf "$draft"
  [ -e "$new/$mark" ] || return 0
  if [ -e "$new/postmaster.opts" ]; then
    aside=$new.croft-$(date +%s)
    mv "$new" "$aside"
    echo "note the data of an earlier conversion are set aside in ${aside#/volume/}"
  else
    mv "$new" "$draft"
    rm -rf "$draft"
  fi
}

# `serve FOLDER PORT OPTION...`: on a socket that only this pod has, and without any work of its own.
serve() {
  data=$1 port=$2
  shift 2
  exec postgres -D "$data" -p "$port" -k /work -h '' --config_file=/croft/empty --hba_file=/croft/hba --ident_file=/croft/empty \
    --shared_preload_libraries="$libraries" --autovacuum=off --archive_mode=off --ssl=off --logging_collector=off \
    --max_logical_replication_workers=0 --cron.launch_active_jobs=off --max_locks_per_transaction=1024 \
    --dynamic_shared_memory_type=sysv --log_min_messages=fatal "$@"
}

# `connect PORT READ_ONLY`: waits for $server. The options override those of a database or a role.
connect() {
  export PGHOST=/work PGPORT="$1" PGUSER="$superuser"
  export PGOPTIONS="-c statement_timeout=0 -c lock_timeout=0 -c role=none -c client_min_messages=error -c default_transaction_read_only=$2"
  until pg_isready -q -d template1; do kill -0 "$server"; sleep 0.2; done
}

# In the old image. Its own pg_dump is used, since the new one may be older than a patch release that has changed the catalog:
# that of 18.6 writes column options of 17.12 that no server of 18.6 accepts.
serve_old() {
  locate_data
  # With a lower level, a server that has a replication slot would not start.
  serve "$old" 5001 --wal_level=logical --hot_standby=off &
  server=$!
  trap 'kill -INT "$server"; wait "$server"' EXIT
  trap 'exit 1' INT TERM
  connect 5001 on
  # A shell takes signals only while it waits.
  send_all &
  wait $!
}

send_all() {
  pg_dumpall --globals-only --quote-all-identifiers >/work/roles
  list_databases >/work/databases
  mkfifo /work/before /work/dump
  while IFS= read -r name; do
    export PGDATABASE="$name"
    # These two exist already, perhaps with another encoding.
    case $name in postgres | template1) set -- --clean ;; *) set -- ;; esac
    { { pg_dump --create "$@" && dump_public_schema; } >/work/dump && count_rows >/work/counted; } 2>/work/errors </dev/null ||
      echo "error $(head -n 2 /work/errors | tr '\n' ' ')" >/work/counted
    cat /work/counted >/work/before
  done </work/databases
}

# pg_dump leaves out what is the default of its own version. Before 15, everybody may create tables in the schema `public`.
dump_public_schema() {
  sql <<'END'
select 'drop schema if exists public;' where to_regnamespace('public') is null;
select format('alter schema public owner to %s; revoke all on schema public from public;', nspowner::regrole)
  from pg_namespace where nspname = 'public';
select format('grant %s on schema public to public;', privilege_type)
  from pg_namespace, aclexplode(nspacl) where nspname = 'public' and grantee = 0;
END
}

# The number of rows of each table and of large objects, each sequence's value, and what each role may do in the database and its
# schemas. An extension fills its own tables.
count_rows() {
  sql <<'END'
select format('select %L, %s from only %I.%I', nspname || '.' || relname, case relkind when 'S' then 'last_value' else 'count(*)' end, nspname, relname)
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind in ('r', 'S') and nspname !~ '^(pg_|information_schema$)'
    and not exists (select from pg_depend d where d.deptype = 'e' and d.classid = c.tableoid
      and (d.objid = c.oid or d.objid in (select refobjid from pg_depend where objid = c.oid and refclassid = c.tableoid)))
  order by nspname, relname \gexec
select 'large objects', count(*) from pg_largeobject_metadata;
select 'the privileges of ' || rolname, has_database_privilege(r.oid, current_database(), 'connect'),
    has_database_privilege(r.oid, current_database(), 'create'), has_database_privilege(r.oid, current_database(), 'temporary'),
    array(select (nspname, has_schema_privilege(r.oid, n.oid, 'usage'), has_schema_privilege(r.oid, n.oid, 'create'))
      from pg_namespace n where nspname !~ '^(pg_|information_schema$)'
        and not exists (select from pg_depend where deptype = 'e' and classid = n.tableoid and objid = n.oid)
      order by nspname)
  from pg_roles r where rolname !~ '^pg_' order by rolname;
END
}

receive_database() {
  export PGDATABASE="$1"
  echo "step copying the database $1"
  sql -d "$([ "$1" = template1 ] && echo postgres || echo template1)" </work/dump >/dev/null
  cat /work/before >/work/expected
  if grep '^error ' /work/expected; then exit 1; fi
  echo "step comparing the rows of $1"
  count_rows >/work/after
  cmp -s /work/expected /work/after || fail "the copy of $1 differs in $(grep -vxFf /work/after /work/expected | cut -d '|' -f 1 | head -n 5 | tr '\n' ' ')"
  sql -c analyze
}

# Each setting that the new version accepts, and the other files that an owner edits or adds.
copy_configuration() {
  for file in "$old"/*; do
    case ${file##*/} in
      postgresql.conf | postgresql.auto.conf | postmaster.* | current_logfiles | log | "$mark" | [0-9]*) ;;
      *.conf | *.d | *.crt | *.key | *.pem | *.crl) cp -a "$file" "$draft/" ;;
      *) [ -e "$draft/${file##*/}" ] || echo "note ${file##*/} stays in the old folder" ;;
    esac
  done
  for file in postgresql.conf postgresql.auto.conf; do
    grep -sE '^[[:space:]]*[A-Za-z]' "$old/$file" | while read -r line; do
      name=${line%%[!A-Za-z0-9_.]*}
      [ "$name" != shared_preload_libraries ] || line="$name = '$libraries'"
      printf '%s\n' "$line" >"$draft/trial"
      if ! printf %s "$line" | grep -qE "^data_directory|^[^#]*'/var/lib/postgresql" &&
        postgres -D "$draft" --config_file="$draft/trial" -C port >/dev/null 2>&1; then
        cat "$draft/trial" >>"$draft/$file"
      else
        echo "note the setting $name of $file does not fit the new version or its folder, and is left out"
      fi
    done
  done
  rm -f "$draft/trial"
}

# In the new image, as the owner of the data: starts a server on an empty $draft, which is removed at the exit.
serve_new() {
  locate_data
  server=
  trap '[ -z "$server" ] || { kill -QUIT "$server" && wait "$server"; } || :; rm -rf "$draft"' EXIT
  [ -w "${new%/*}" ] || fail "the user $(id -u) cannot create the folder $new_folder in its volume; create the folder above it, and give that to this user"
  libraries=$(list_libraries | while read -r name; do ! has_library "$name" || echo "$name"; done | tr '\n' ',' | sed 's/,$//')
  set -- -A trust --no-sync -E "$encoding" --lc-collate="$collate" --lc-ctype="$ctype"
  # They are the default from 18 on.
  if [ "$checksums" = on ]; then set -- "$@" --data-checksums; elif [ "$new_major" -ge 18 ]; then set -- "$@" --no-data-checksums; fi
  initdb -D "$draft" -U "$superuser" "$@" >/dev/null
  serve "$draft" 5002 --fsync=off --full_page_writes=off --synchronous_commit=off --wal_level=minimal --max_wal_senders=0 \
    --max_wal_size=256MB --maintenance_work_mem=128MB &
  server=$!
  connect 5002 off
}

# The last check, while the old version runs.
try_server() { serve_new; }

# While the release is stopped. The new folder gets its name only when it is complete and on the disk.
convert_data() {
  serve_new
  until [ -p /work/dump ]; do sleep 0.2; done
  grep -vxF "CREATE ROLE \"$(printf %s "$superuser" | sed 's/"/""/g')\";" /work/roles | sql -d template1 >/dev/null
  while IFS= read -r database; do receive_database "$database" </dev/null; done </work/databases
  echo "step writing the copy to the disk"
  pg_ctl -s -D "$draft" -t 3600 stop
  server=
  copy_configuration
  rm "$draft/postmaster.opts"
  echo "$old_major" >"$draft/$mark"
  initdb -D "$draft" --sync-only >/dev/null
  mv -T "$draft" "$new"
  sync "${new%/*}" /volume
}
