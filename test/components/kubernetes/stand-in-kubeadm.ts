/**
 * For a StandInHost: `kubeadm init phase kubeconfig NAME` writes "new NAME" unless the file exists.
 * Other phases do nothing.
 */
export const kubeconfigPhase = `
[ "$3" = kubeconfig ] || exit 0
if [ "$5" = --kubeconfig-dir ]; then file=$6/$4.conf; else file=$host/etc/$4.conf; fi
[ -e "$file" ] || echo "new $4" >"$file"`;
