# Raises the number in the file $1 to $2, unless it is higher already.
[ "$(cat "$1")" -ge "$2" ] || echo "$2" >"$1"
