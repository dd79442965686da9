. ../../live/tinc.sh

apply_peer() {
  begin_writing
  drop_all
  put_all
  reload
}

remove_peer() {
  [ -d "/etc/tinc/$network" ] || exit 0
  apply_peer
}
