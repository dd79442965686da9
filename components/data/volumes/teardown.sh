# A claim is gone. Its data stay, marked as nobody's, unless `erase` lists it as NAMESPACE/NAME.
set -eu
own=${VOL_DIR%/*}
namespace=${own%/*}
case " $erase " in
  *" ${namespace##*/}/${own##*/} "*) rm -rf "$VOL_DIR" ;;
  *) touch "$own/released" ;;
esac
