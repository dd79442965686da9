"""Reads or changes a user of the object storage, through the gateway that runs on this host.

Argument: the task, "read", "put" or "remove". Environment: `user`, its name. "put" takes its properties as JSON on stdin.

Exit code: 4 = no gateway runs here.
"""
import glob
import hashlib
import json
import os
import subprocess
import sys

task, user = sys.argv[1], os.environ["user"]


def leave(code, text):
    sys.stderr.write(text.strip() + "\n")
    sys.exit(code)


def gateway():
    """The gateway's container, and the program in it that manages users, with the gateway's own rights."""
    names = ["podman", "ps", "--format", "{{.Names}}", "--filter", "name=^ceph-.*-rgw-objects-"]
    running = subprocess.run(names, capture_output=True, text=True).stdout.split()
    for folder in sorted(glob.glob("/var/lib/ceph/*-*-*-*-*/rgw.objects.*")):
        fsid, daemon = folder.split("/")[-2:]
        container = "ceph-%s-%s" % (fsid, daemon.replace(".", "-"))
        if container in running:
            keyring = "/var/lib/ceph/radosgw/ceph-%s/keyring" % daemon
            # It would wait for a silent cluster without end.
            return [container, "timeout", "30", "radosgw-admin", "--name", "client." + daemon, "--keyring", keyring]
    leave(4, "no gateway to the object storage runs on this host")


def ask(*words, data=""):
    done = subprocess.run(["podman", "exec", "--interactive", *at, *words], input=data, capture_output=True, text=True)
    return done.returncode, done.stdout, "radosgw-admin %s: %s" % (" ".join(words), done.stderr)


def properties():
    code, out, output = ask("metadata", "get", "user:" + user)
    if code not in (0, 2):
        leave(4 if code in (124, 125, 126) else 1, output)
    return json.loads(out)["data"] if code == 0 else None


def put(changes):
    # On stdin, since process lists show arguments.
    data = {**(properties() or {"user_id": user, "display_name": user}), **changes}
    code, _, output = ask("metadata", "put", "user:" + user, data=json.dumps({"key": "user:" + user, "data": data}))
    if code != 0:
        leave(1, output)


def sha(text):
    return hashlib.sha256(text.encode()).hexdigest()


def read():
    """Prints its properties, or null without such a user. Keys leave the host only as hashes."""
    found = properties()
    if found is not None:
        found["keys"] = [
            # Before Ceph 19, all keys are active, and none says so.
            {"active": key.get("active", True), **{name: sha(key[name]) for name in ("access_key", "secret_key")}}
            for key in found["keys"]
        ]
    print(json.dumps(found))


def remove():
    """Takes its keys away. Ceph refuses to remove a user that has buckets, which are kept with it."""
    code, _, _ = ask("user", "rm", "--uid=" + user)
    if code not in (0, 2):
        put({"keys": [], "swift_keys": []})


at = gateway()
{"read": read, "put": lambda: put(json.load(sys.stdin)), "remove": remove}[task]()
