# Makes a claim's folder. One that an earlier claim of the same name has left is taken over as it is.
set -eu
[ -d "$VOL_DIR" ] || mkdir -m 0777 "$VOL_DIR"
own=${VOL_DIR%/*}
rm -f "$own/released"
# The claim's containers may run as any user. Other users of the hosts cannot get past the folder around it.
chmod 0700 "$own"
