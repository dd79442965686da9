/**
 * Shell text that fills the current folder with two suites of packages, and a `sources.list` for
 * them. The versions to begin with are in `old/`. Each package has the configuration file
 * /etc/NAME.conf, which differs between versions.
 */
export const MAKE_ARCHIVE = String.raw`
package() {
  rm -rf tree && mkdir -p tree/DEBIAN tree/etc "$1"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Croft\nDescription: sample\nDepends: %s\n' "$2" "$3" "$4" |
    grep -v ': $' >tree/DEBIAN/control
  echo "$3" >"tree/etc/$2.conf"
  echo "/etc/$2.conf" >tree/DEBIAN/conffiles
  dpkg-deb -Znone --build tree "$1/$2.deb" >/dev/null
  { cat tree/DEBIAN/control
    printf 'Filename: %s\nSize: %s\nSHA256: %.64s\n\n' "$1/$2.deb" "$(stat -c %s "$1/$2.deb")" "$(sha256sum "$1/$2.deb")"
  } >>"$1/Packages"
}
umask 022
for name in plain fixed overtaken held; do package old sample-$name 1; done
package main sample-plain 2 sample-new
package main sample-new 1
package main sample-overtaken 3
for name in fixed overtaken held; do package main-security sample-$name 2; done
for suite in main main-security; do
  printf 'Suite: %s\nDate: %s\nSHA256:\n %.64s %s Packages\n' $suite "$(date -Ru)" \
    "$(sha256sum $suite/Packages)" "$(stat -c %s $suite/Packages)" >$suite/Release
  echo "deb [trusted=yes] file:$PWD $suite/" >>sources.list
done
`;
