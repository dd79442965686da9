# Erases the data of the claims that `erase` lists as NAMESPACE/NAME. Those of a claim that exists are left alone.
set -eu
for claim in $erase; do
  if [ -e "$directory/$claim/released" ]; then
    rm -rf "${directory:?}/$claim"
    echo "erased $claim"
  else
    echo "left $claim alone: there are no data that a claim has left"
  fi
done
