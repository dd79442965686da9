# The marks of a restore have done their work. Later, they would vouch for data that have become stale.
remove_marks() { for claim in $claims; do rm -f "$directory/$claim/restored"; done; }
