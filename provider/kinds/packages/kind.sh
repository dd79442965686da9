# State of the packages in $names (one per line):
# - "NAME VERSION": installed. dpkg itself always is, unless its record of all packages is unreadable.
# - "unfinished NAME": another package, whose set-up has failed.
# - "hold NAME": on hold.
# - "lost NAME PATH": a binary or unit file of the package is missing, or unusable: " (empty)", " (not executable)" or
#   " (open to others)" follows, as after a damaged disk or a chmod in the wrong folder. Its content is not compared.
# - "lost NAME user USER": the package's user in $users ("NAME USER" per line) or the user's group does not exist.
read_packages() {
  # Without the pattern, it would leave out a package that is on hold and not installed.
  dpkg-query -W -f '${db:Status-Status} ${Package} ${Version} ${db:Status-Want}\n' '*' 2>/dev/null | names="dpkg $names" awk '
    BEGIN { split(ENVIRON["names"], list); for (i in list) asked[list[i]] }
    $1 == "installed" && $2 in asked { print $2, $3 }
    $NF == "hold" && $2 in asked && $2 != "dpkg" { print "hold", $2 }
    $1 == "half-configured" && !($2 in asked) { print "unfinished", $2 }'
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
}

# Prints the packages that apt would remove to install $wanted, such as Docker's own, which conflict with Debian's
# runc. Another time daemon does not count: chrony is there to take its place. Nor does what the host's own settings
# remove as no longer needed. Fact `virtual`: "NAME PACKAGE" for each virtual package.
list_removed() {
  simulated=$(apt-get -s -y -o quiet=0 --no-auto-remove install $INSTALL_OPTIONS $wanted 2>/dev/null)
  printf '%s\n' "$simulated" | sed -n "s/.*Note, selecting '\(.*\)' instead of '\(.*\)'/\2 \1/p" | factf virtual
  printf '%s\n' "$simulated" |
    sed -n 's/^Remv \([^ ]*\).*/\1/p' | while read -r name; do
      case $name,$(dpkg-query -W -f '${Provides}' "$name") in ntp,* | *time-daemon*) ;; *) echo "$name" ;; esac
    done
}

# Restores dpkg's record of all packages if it is unreadable, as after a power cut, from the newest readable copy:
# dpkg's own from before its last change, or one that Debian makes every day.
readable() { dpkg-query -W dpkg >/dev/null 2>&1; }

restore_record() {
  record=/var/lib/dpkg/status
  progress "restoring $record"
  if [ -e "$record" ]; then mv -f "$record" "$record.damaged"; fi
  for copy in "$record-old" /var/backups/dpkg.status.*; do
    [ -s "$copy" ] || continue
    case $copy in *.gz) zcat "$copy" ;; *) cat "$copy" ;; esac | put 0644 "$record"
    ! readable || return 0
  done
  rm -f "$record"
  if [ -e "$record.damaged" ]; then mv "$record.damaged" "$record"; fi
  echo "$record is damaged, and so is every copy of it in /var/lib/dpkg and /var/backups: restore it from a backup" >&2
  return 1
}

# Retries while a package lock is held: a new host runs automatic updates for minutes. dpkg does not wait for any lock,
# and apt waits only for dpkg's.
patiently() {
  left=120
  until "$@" >/dev/null 2>"$work/output"; do
    left=$((left - 1))
    if [ "$left" = 0 ] || ! grep -qE 'Could not get lock|locked by another process' "$work/output"; then
      cat "$work/output" >&2
      return 1
    fi
    progress "waiting for another process to release the package lock"
    sleep 5
  done
}

# Its errors count only if the installation fails as well: a host may have an apt source that no longer exists.
refresh() {
  progress "reading package lists"
  patiently apt-get $options -o Acquire::Retries=3 -o APT::Update::Error-Mode=any update || true
}

# apt reports through the pipe, so its exit code comes as the last line of it.
attempt() {
  { code=0
    apt-get $options -o Acquire::Retries=3 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
      install $INSTALL_OPTIONS "$@" || code=$?
    echo "code $code"
  } 9>&- | {
    count=0 last=''
    while IFS= read -r line; do
      case $line in
        "Setting up "*) count=$((count + 1)); name=${line#Setting up }; progress "set up ${name%% *} ($count)" ;;
        # The error of apt only says that packages are broken; these lines say which.
        *" Depends: "* | *" Conflicts: "* | *" Breaks: "*) printf '%s\n' "$line" >&2 ;;
      esac
      last=$line
    done
    exit "${last#code }"
  }
}

# While any package fails to configure, such as a kernel on a full /boot, apt exits with an error even if it has installed
# everything.
done_anyway() {
  [ -n "$unfinished" ] && grep -q 'dpkg returned an error code' "$work/output" || return 1
  for package; do
    [ "$package" != --reinstall ] || continue
    found=$(dpkg-query -W -f '${db:Status-Status} ${Package}=${Version}' "${package%%=*}" 2>/dev/null) || return 1
    case $found in "installed $package" | "installed $package="*) ;; *) return 1 ;; esac
  done
}

# Lists may name versions that the archive has replaced since; updating them fixes that.
install_patiently() {
  if patiently attempt "$@" 2>/dev/null || done_anyway "$@"; then return; fi
  refresh
  if patiently attempt "$@" || done_anyway "$@"; then return; fi
  if grep -qE 'Unable to locate package|has no installation candidate' "$work/output"; then
    echo "Correct the name if the inventory lists this package, and otherwise the host's apt sources." >&2
  fi
  return 1
}

half_configured() { dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^half-configured //p'; }

# Installs $wanted ("NAME" or "NAME=VERSION", separated by spaces), reinstalls $torn, and releases the holds on $held.
# Facts `unfinished` and `output`: other packages that fail to configure, and the last lines of their output.
#
# One run at a time per host: dpkg's own lock makes others fail, or wait silently. Services that packages start are
# allowed to: preventing it takes a policy file, and one left behind by a killed run would silently keep every service
# of the host from starting. What Croft installs is harmless until it is configured.
install_packages() {
  set -eu
  export DEBIAN_FRONTEND=noninteractive
  mkdir -p /var/lib/croft
  exec 9>/var/lib/croft/apt.lock
  flock 9
  readable || restore_record
  options='-q -y -o Dpkg::Use-Pty=0'
  if [ -n "$wanted" ]; then
    # dpkg refuses all work while a stat override names a deleted user or group. The package that creates the user
    # restores the override.
    dpkg-statoverride --list | while read -r user group mode path; do
      case $user$group in *'#'*) continue ;; esac
      if ! getent passwd "$user" >/dev/null || ! getent group "$group" >/dev/null; then
        dpkg-statoverride --remove "$path"
      fi
    done
    # A run that was killed may have left packages half set up, which apt refuses to work beside, or half unpacked, which
    # dpkg refuses to set up until they are unpacked once more. Without the options, it would ask about configuration files.
    configured=yes
    patiently dpkg --force-confdef --force-confold --configure -a || configured=
    torn=$torn$(dpkg-query -W -f '${db:Status-Eflag} ${binary:Package}\n' | sed -n 's/^reinstreq / /p')
    unfinished=$(half_configured)
    [ -n "$configured$torn$unfinished" ]
    sed '/^dpkg: error processing/,$d' "$work/output" | tail -n 3 | factf output
    if [ -z "$(find /var/lib/apt/lists -maxdepth 1 -name '*_Packages*' -mtime -1 2>/dev/null | head -n 1)" ] ||
      [ "$(apt-cache show --no-all-versions $wanted 2>/dev/null | grep -c '^Package: ')" -lt "$(set -- $wanted; echo $#)" ]
    then
      refresh
    fi
    if [ -n "$torn" ]; then install_patiently --reinstall $torn; fi
    install_patiently $wanted
    fact unfinished "$(half_configured)"
  fi
  if [ -n "$held" ]; then patiently apt-mark unhold $held; fi
}
