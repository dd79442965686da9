# Lets the network card with the address $mac wake this machine, or prints why it does not.
fault="none of its network cards has the address $mac"
# A bridge or a bond has the address of one of its cards, and a bond lends its own to all of them.
for folder in /sys/class/net/*/; do
  card=$(basename "$folder")
  { cat "$folder/address"; ethtool -P "$card"; } 2>/dev/null | grep -qi "$mac" || continue
  ethtool -s "$card" wol g || :
  if ethtool "$card" | grep -q '^[[:space:]]*Wake-on: .*g'; then
    fault=
    break
  fi
  fault="\`ethtool -s $card wol g\` fails there"
done
printf %s "$fault"
