"""Observes an operation from the node: observer.py URL [VOLUME-FOLDER...]

It creates the file `ready` after the first answer. Once the file `end` exists and the URL answers, it writes `result`.
"""

import json
import subprocess
import sys
import threading
import time
import urllib.request
from http.client import HTTPException
from pathlib import Path

url, *volumes = sys.argv[1:]
client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
earlier = set(Path("/proc").glob("[0-9]*"))
peaks = {"downtime": 0, "memory": 0, "space": [0] * len(volumes)}


def await_answer():
    while True:
        try:
            with client.open(url, timeout=1):
                return time.monotonic()
        except (OSError, HTTPException):
            time.sleep(0.2)


def memory_of(process):
    """Its proportional set size, if it is a process of a backup or a restore."""
    try:
        name = (process / "comm").read_text().strip()
        if name not in ("borg", "python3", "rsync") or b"cephadm" in (process / "cmdline").read_bytes():
            return 0
        return int((process / "smaps_rollup").read_text().split("\nPss:")[1].split()[0]) * 1024
    except (OSError, IndexError):
        return 0


def space_beside_data(volume):
    """The disk's free space would also count what other hosts of the lab write."""
    others = [one for one in Path(volume).iterdir() if one.name != "data" and one.is_dir()]
    return int(subprocess.run(["du", "-sbc", *others], capture_output=True).stdout.split()[-2]) if others else 0


def sample():
    peaks["memory"] = max(peaks["memory"], sum(map(memory_of, set(Path("/proc").glob("[0-9]*")) - earlier)))
    peaks["space"] = list(map(max, peaks["space"], map(space_beside_data, volumes)))


def keep_sampling():
    while True:
        sample()
        time.sleep(0.5)


sampler = threading.Thread(target=keep_sampling, daemon=True)
sampler.start()
last = await_answer()
Path("ready").touch()
has_ended = False
while not has_ended:
    time.sleep(0.2)
    has_ended = Path("end").exists()
    previous, last = last, await_answer()
    peaks["downtime"] = max(peaks["downtime"], last - previous)
if not sampler.is_alive():
    sys.exit("the sampling has failed")
sample()
Path("result").write_text(json.dumps(peaks))
