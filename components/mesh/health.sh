# The probe of the health check.

# Fact `reached`: those of `$peers` that answer through one of `$interfaces`. A refused connection to the discard
# port proves that, needs no ping, and leaves no line in a log.
report_mesh() {
  for peer in $peers; do
    way=$(ip route get "$peer")
    for interface in $interfaces; do
      case $way in *" dev $interface "*) knock "$peer" & ;; esac
    done
  done | factf reached
}

knock() {
  case $(timeout "$seconds" bash -c ': <"/dev/tcp/$0/9" && echo open' "$1" 2>&1) in
    *open | *refused) echo "$1" ;;
  esac
}
