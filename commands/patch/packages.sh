# Finding and installing the updates of a host.

. ../../provider/kinds/packages/kind.sh
. ../updates.sh

# Keeps the lines of `pending_updates` that bring a security fix, also one that a later ordinary version has overtaken.
with_security_fix() {
  cat >"$work/offered"
  cut -d ' ' -f 1 "$work/offered" | xargs -r apt-cache madison >"$work/versions"
  while read -r name old new kind; do
    [ "$old" != - ] || continue
    fixes=$(awk -v name="$name" '$1 == name && /-security.* Packages$/ { print $3 }' "$work/versions")
    for fix in $fixes; do
      if dpkg --compare-versions "$fix" gt "$old"; then kind=security; fi
    done
    [ "$kind" != security ] || echo "$name $old $new $kind"
  done <"$work/offered"
}

# Keeps the names of packages with a library that a running process has loaded.
in_use() {
  printf '%s\n' /proc/[0-9]*/maps | outside_containers |
    xargs -r grep -ohsE '/lib[^ ]*\.so[^ /]*$' | sort -u >"$work/loaded"
  while read -r name; do
    if grep -qsFf "$work/loaded" "/var/lib/dpkg/info/$name.list" "/var/lib/dpkg/info/$name":*.list; then echo "$name"; fi
  done
}

# Updates the package lists, and changes nothing else. survey.ts describes the facts.
survey_updates() {
  set -eu
  mkdir -p /var/lib/croft
  # An installation outlives the run that began it.
  flock /var/lib/croft/apt.lock true
  patiently apt-get -q -o Acquire::Retries=3 -o APT::Update::Error-Mode=any update 2>/dev/null ||
    fact stale "$(grep -m 1 '^E:' "$work/output" || echo 'apt-get update fails')"
  torn=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | awk '/^(half-|unpacked)/ { print $2 }' | paste -sd ' ')
  if [ -n "$torn" ]; then
    echo "the installation of $torn is unfinished; run \`dpkg --configure -a; apt --fix-broken install\` there" >&2
    exit 1
  fi
  pending_updates >"$work/all"
  wanted=$(if [ "$only" = security ]; then with_security_fix; else cat; fi <"$work/all" | awk '$2 != "-" { print $1 "=" $3 }')
  : >"$work/simulated"
  # The very command that will run, so that what it brings along is shown too.
  [ -z "$wanted" ] || apt-get -s $UPGRADE $wanted >"$work/simulated"
  simulated_updates <"$work/simulated" >"$work/taken"
  factf updates <"$work/taken"
  { loaded_at_boot <"$work/taken" | cut -d ' ' -f 1; cut -d ' ' -f 1 "$work/taken" | in_use; } | factf demanding
  apt list --upgradable 2>/dev/null | sed -n 's|/.*||p' |
    grep -vxF "$(cut -d ' ' -f 1 "$work/all" | cut -d : -f 1)" | factf staying
  pending_restart | factf restart
  [ ! -f "$NOTE" ] || factf note <"$NOTE"
}

download_updates() { patiently apt-get -q -y --download-only -o Acquire::Retries=3 $UPGRADE $wanted; }

# Facts `kept`: packaged configuration files that were put beside changed ones, and `restart`.
install_updates() {
  set -eu
  # needrestart would restart services behind the back of the run, its own among them.
  export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 APT_LISTCHANGES_FRONTEND=none NEEDRESTART_SUSPEND=1
  : >"$work/begun"
  # In a scope of its own: the work of a killed run is stopped, and half a kernel must not be left behind.
  patiently systemd-run --quiet --scope flock --close /var/lib/croft/apt.lock \
    apt-get -q -y -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
    $UPGRADE $wanted </dev/null
  find /etc -xdev \( -name '*.dpkg-dist' -o -name '*.ucf-dist' \) -cnewer "$work/begun" | factf kept
  pending_restart | factf restart
}
