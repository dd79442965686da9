#!/bin/sh
# Like the official rootless image, it begins with Gitea's installation page, which offers SQLite and the paths of the volumes.
set -eu
settings=/etc/gitea/app.ini
mkdir -p "$HOME"
[ -f "$settings" ] || printf '%s\n' '[database]' 'DB_TYPE = sqlite3' '[repository]' "ROOT = $HOME/repositories" >"$settings"
exec gitea --config "$settings" web
