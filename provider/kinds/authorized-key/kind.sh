# The fact "exposed" names what others could write to: sshd then ignores all keys. @see sshd_config(5), StrictModes
read_key() {
  if [ -f $KEYS_FILE ]; then awk -v end=" $purpose" 'substr($0, length($0) - length(end) + 1) == end' $KEYS_FILE; fi
  find -L /root /root/.ssh $KEYS_FILE -maxdepth 0 '(' -perm /022 -o ! -uid 0 ')' 2>/dev/null | factf exposed
}

# Settings of the SSH server that deny root a login from $address, one per line. @see sshd_config(5)
read_closed() {
  sshd -T -C "user=root,host=$address,addr=$address" 2>/dev/null | awk -v groups=" $(id -Gn root) " '
    $1 == "permitrootlogin" && ($2 == "no" || $2 == "forced-commands-only") { print "PermitRootLogin " $2 }
    $1 == "allowusers" { users = users " " $2; if ($2 ~ /^(root|[^@]*[*?].*)(@|$)/) root = 1 }
    $1 == "allowgroups" { allowed = allowed " " $2; if (index(groups, " " $2 " ") || $2 ~ /[*?]/) member = 1 }
    END {
      if (users != "" && !root) print "AllowUsers" users
      if (allowed != "" && !member) print "AllowGroups" allowed
    }'
}

# Replaces all lines with this purpose by `line`, or removes them if it is empty. The file is replaced by a rename.
write_key() {
  set -e
  umask 077
  mkdir -p /root/.ssh
  chown 0:0 /root /root/.ssh
  chmod go-w /root /root/.ssh
  candidate $KEYS_FILE
  if [ -f $KEYS_FILE ]; then awk -v end=" $purpose" 'substr($0, length($0) - length(end) + 1) != end' $KEYS_FILE >"$candidate"; fi
  if [ -n "$line" ]; then printf '%s\n' "$line" >>"$candidate"; fi
  sync "$candidate"
  replace $KEYS_FILE
}
