dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' 2>/dev/null | names="dpkg $names" awk '
  BEGIN { split(ENVIRON["names"], list); for (i in list) asked[list[i]] }
  $1 == "installed" && $2 in asked { print $2, $3 }
  $1 == "half-configured" && !($2 in asked) { print "unfinished", $2 }'
apt-mark showhold $names | sed 's/^/hold /'
set --
for name in $names; do set -- "$@" "/var/lib/dpkg/info/$name.list" "/var/lib/dpkg/info/$name":*.list; done
grep -sE '^/(usr/)?(s?bin|lib/systemd/system)/.' "$@" /dev/null | while IFS= read -r row; do
  path=${row#*.list:}
  # Packages ship links and folders too.
  if [ -L "$path" ] || [ -d "$path" ]; then
    continue
  elif [ ! -e "$path" ]; then
    how=
  elif [ ! -s "$path" ]; then
    how=" (empty)"
  elif [ ! -x "$path" ] && [ "${path#*/systemd/}" = "$path" ]; then
    how=" (not executable)"
  else
    continue
  fi
  name=${row%%.list:*}
  name=${name##*/}
  printf 'lost %s %s\n' "${name%%:*}" "$path$how"
done
# Regular files that others than root may write to.
grep -shE '^/(usr/)?(s?bin|lib/systemd/system)/.' "$@" /dev/null | xargs -rd '\n' stat -c '%A%u %n' 2>/dev/null |
  sed -n '/^-....-..-.0 /d; s/^-[^ ]* //p' | while IFS= read -r path; do
    name=$(dpkg -S "$path" 2>/dev/null)
    printf 'lost %s %s\n' "${name%%:*}" "$path (open to others)"
  done
printf '%s\n' "$users" | while read -r name user; do
  [ -z "$name" ] || id "$user" >/dev/null 2>&1 || printf 'lost %s user %s\n' "$name" "$user"
done
