set -eu
export DEBIAN_FRONTEND=noninteractive
mkdir -p /var/lib/croft
exec 9>/var/lib/croft/apt.lock
flock 9
readable || restore_record
options='-q -y -o Dpkg::Use-Pty=0'
# A new host updates itself for minutes. dpkg does not wait for that, and apt waits only for dpkg.
patiently() {
  left=120
  until "$@" >/dev/null 2>"$work/said"; do
    left=$((left - 1))
    if [ "$left" = 0 ] || ! grep -qE 'Could not get lock|locked by another process' "$work/said"; then
      cat "$work/said" >&2
      return 1
    fi
    progress "waiting for another program that changes packages"
    sleep 5
  done
}
# Its errors count only if the installation fails as well: an owner's host may have a source that is gone for good.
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
        # Its error only says that something is broken, and this is what.
        *" Depends: "* | *" Conflicts: "* | *" Breaks: "*) printf '%s\n' "$line" >&2 ;;
      esac
      last=$line
    done
    exit "${last#code }"
  }
}
# Lists may name versions that the archive has replaced since; a fresh look settles it.
install() { patiently attempt "$@" || done_anyway "$@" || { refresh; patiently attempt "$@" || done_anyway "$@"; }; }
# While the set-up of any package fails, as a kernel's on a full /boot, apt ends with an error whatever it has installed.
done_anyway() {
  [ -n "$unfinished" ] && grep -q 'dpkg returned an error code' "$work/said" || return 1
  for package; do
    [ "$package" != --reinstall ] || continue
    found=$(dpkg-query -W -f '${db:Status-Status} ${Package}=${Version}' "${package%%=*}" 2>/dev/null) || return 1
    case $found in "installed $package" | "installed $package="*) ;; *) return 1 ;; esac
  done
}
half_configured() { dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^half-configured //p'; }
if [ -n "$wanted" ]; then
  # dpkg refuses all work while an override of its own names somebody who is gone. The package that makes him makes it again.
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
  sed '/^dpkg: error processing/,$d' "$work/said" | tail -n 3 | factf said
  if [ -z "$(find /var/lib/apt/lists -maxdepth 1 -name '*_Packages*' -mtime -1 2>/dev/null | head -n 1)" ] ||
    [ "$(apt-cache show --no-all-versions $wanted 2>/dev/null | grep -c '^Package: ')" -lt "$(set -- $wanted; echo $#)" ]
  then
    refresh
  fi
  if [ -n "$torn" ]; then install --reinstall $torn; fi
  install $wanted
  fact unfinished "$(half_configured)"
fi
if [ -n "$held" ]; then patiently apt-mark unhold $held; fi
