"""What a restore would change: reads the files of a backup as JSON lines, and compares them with those of the host.

Arguments: how many characters to take from the front of each path, and what to put there instead.
"""

import errno
import json
import os
import stat
import sys
from datetime import datetime

cut, into = int(sys.argv[1]), sys.argv[2]
files = missing = 0
changed = []
for line in sys.stdin:
    kept = json.loads(line)
    if kept["type"] == "d":
        continue
    files += 1
    path = into + kept["path"][cut:]
    try:
        live = os.lstat(path)
    except OSError as error:
        # An application's link in the way is replaced by the backup's folder.
        if error.errno not in (errno.ENOENT, errno.ENOTDIR, errno.ELOOP):
            raise
        missing += 1
        continue
    same = stat.filemode(live.st_mode)[0] == kept["type"]
    if same and kept["type"] == "l":
        same = os.readlink(path) == kept["source"]
    elif same and kept["type"] == "-":
        then = datetime.fromisoformat(kept["mtime"]).timestamp()
        same = live.st_size == kept["size"] and int(live.st_mtime) == int(then)
    if not same:
        changed.append(path)
print(json.dumps({"files": files, "missing": missing, "changed": len(changed), "first": changed[:10]}))
