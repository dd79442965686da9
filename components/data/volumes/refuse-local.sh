# A claim that is deleted and created again must wait for its local volume. It would find this folder empty.
for claim in $LOCAL_CLAIMS; do
  case $VOL_DIR in */"$claim"/data) echo "$claim has a local volume; \`npx croft up\` binds it" >&2; exit 1 ;; esac
done
