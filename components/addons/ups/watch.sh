# Reads $ups every few seconds. Starts the shutdown after $after seconds on battery, unless that is empty, and writes the
# metrics. $needed is the runtime that the site needs.

# Prints the metrics for the output of upsc on stdin. A UPS need not report each variable.
metrics_of() {
  awk -F ': ' -v needed="$needed" '
    $1 == "ups.status" {
      up = 1
      print "croft_ups_on_battery", ($2 ~ /(^| )OB( |$)/ && $2 !~ /(^| )CAL( |$)/)
      print "croft_ups_replace_battery", ($2 ~ /(^| )RB( |$)/)
    }
    $1 == "battery.charge" { print "croft_ups_charge_ratio", $2 / 100 }
    $1 == "battery.runtime" { print "croft_ups_runtime_seconds", $2 + 0 }
    $1 == "ups.load" { print "croft_ups_load_ratio", $2 / 100 }
    END { print "croft_ups_up", up + 0; print "croft_ups_needed_seconds", needed }'
}

write_metrics() {
  metrics=$(printf '%s\n' "$1" | metrics_of)
  [ -d "${METRICS_FILE%/*}" ] && [ "$metrics" != "${written-}" ] || return 0
  printf '%s\n' "$metrics" >"$METRICS_FILE.new" && mv "$METRICS_FILE.new" "$METRICS_FILE" && written=$metrics
}

# `is_due STATUS NOW`: whether the shutdown has to begin. $since is when the outage began. No answer ends no outage, and a
# calibration (CAL) is none. upsmon reacts to a low battery (LB) too, but in NUT 2.8.0 never again after a calibration.
is_due() {
  case " $1 " in
    "  " | *" FSD "*) return 1 ;;
    *" CAL "*) since='' ;;
    *" OB "*) since=${since:-$2} ;;
    *) since='' ;;
  esac
  [ -n "$since" ] || return 1
  case " $1 " in *" LB "*) return 0 ;; esac
  [ $(($2 - since)) -ge "$after" ]
}

watch_ups() {
  since=''
  while :; do
    variables=$(timeout 10 upsc "$ups" 2>/dev/null)
    status=$(printf '%s\n' "$variables" | sed -n 's/^ups\.status: //p')
    read -r now _ </proc/uptime
    if [ -n "$after" ] && is_due "$status" "${now%.*}"; then
      echo "the UPS reports $status, and has been on battery for $((${now%.*} - since)) seconds: shutting the site down"
      /lib/nut/upsmon -c fsd
    fi
    write_metrics "$variables"
    sleep 3
  done
}
