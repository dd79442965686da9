# The backup of a release before its upgrade. `pulumi up` exports these variables:
#   upgrade           "first", or "repair" if the last upgrade has failed
#   recorded          further lines for the archive's comment
#   needed_running    not empty if the release has to run when Helm begins
#   declared_stopped  its workloads that are to have no replicas, and its jobs that are to be paused

. ../releases/live/hold.sh

# Prints the lines of an archive's comment that say what the release runs. Croft's own containers have "--" in their names.
running_versions() {
  listed=$(kubectl -n "$namespace" get cronjobs,statefulsets,deployments -o go-template='
    {{- range .items}}{{$spec := .spec}}{{with .spec.jobTemplate}}{{$spec = .spec}}{{end}}{{with $notes := .metadata.annotations}}
      {{- range $spec.template.spec.initContainers}}{{index $notes "meta.helm.sh/release-name"}} {{.name}} {{.image}}{{"\n"}}{{end}}
      {{- range $spec.template.spec.containers}}{{index $notes "meta.helm.sh/release-name"}} {{.name}} {{.image}}{{"\n"}}{{end}}
    {{- end}}{{end}}') || return
  printf '%s\n' "$listed" | awk -v release="$release" '$1 == release && $2 !~ /--/ { print "version", $2, $3 }'
  printf '%s\n' "${recorded-}"
}

# `run_before_upgrade CONTAINER COMMAND`. The upgrade may be what repairs a release, so only one that works has to succeed.
run_before_upgrade() {
  find_container "$1" || return 0
  why=$(run_before "$1" "$2") && return
  [ "$upgrade" = repair ] || [ -n "$(unready_workloads)" ] || give_up "\`before\` has failed in $1: $why"
}

# Gives $archive a name that is never pruned. That of the upgrade before becomes an ordinary backup.
keep_until_next_upgrade() {
  former=$(borg list --lock-wait 600 --short --glob-archives "$series*Z$UPGRADE_SUFFIX*" "$repository")
  borg rename --lock-wait 600 "$repository::$archive" "$archive$UPGRADE_SUFFIX"
  for one in $former; do
    borg rename --lock-wait 600 "$repository::$one" "${one%"$UPGRADE_SUFFIX"*}${one##*"$UPGRADE_SUFFIX"}"
  done
}

# The release stays stopped until Helm starts it. If the run ends before that, a timer starts the old version again.
hand_over_to_upgrade() {
  [ "$upgrade" = repair ] || keep_until_next_upgrade
  if [ -n "${needed_running-}" ]; then resume_noted; return; fi
  systemctl stop "croft-upgrade-$release.timer" "croft-upgrade-$release.service" 2>/dev/null || :
  systemd-run --quiet --collect --unit "croft-upgrade-$release" --on-active "$HANDOVER_SECONDS" \
    --timer-property AccuracySec=1s /bin/sh "$0" --resume-upgrade "$release"
  (holder=upgrade; hold_release >/dev/null)
  for workload in ${declared_stopped-}; do
    case $workload in
      CronJob/*) set_suspended "${workload#*/}" true null ;;
      *) set_replicas "$workload" 0 null ;;
    esac 2>/dev/null || :
  done
  rm "$notes/$release"
}
