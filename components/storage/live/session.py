"""Asks a Ceph cluster as its administrator, in one session of Ceph's own client library.

Each start of the `ceph` binary costs half a second, a command inside a session some milliseconds.

Arguments: the task, "read", "status" or "execute", and the file that exists while a bootstrap has not finished.

Exit codes: 3 = this host has no administrator's key (no cluster, or not yet), 4 = the monitors do not answer, or this
host cannot ask them. A cluster that cannot be asked must not look like a missing one.
"""
import errno
import glob
import hashlib
import json
import os
import re
import subprocess
import sys
import threading
import time

task, unfinished = sys.argv[1:]
conf, keyring = "/etc/ceph/ceph.conf", "/etc/ceph/ceph.client.admin.keyring"


def leave(code, text):
    sys.stderr.write(text + "\n")
    sys.stdout.flush()
    os._exit(code)


def look_for_key():
    # A bootstrap that failed half-way leaves a monitor and its key behind.
    if os.path.exists(unfinished) and not glob.glob("/var/lib/ceph/*-*-*-*-*/osd.*"):
        leave(3, "the bootstrap of Ceph has not finished on this host")
    if not (os.path.exists(conf) and os.path.exists(keyring)):
        if glob.glob("/var/lib/ceph/*-*-*-*-*/mon.*"):
            leave(4, "this host has a monitor, but no admin key to query it")
        leave(3, "this host has no admin key of a Ceph cluster")


def run_inside(key):
    """This script again, in one of Ceph's containers that run already: starting another one takes seconds."""
    list_running = ["podman", "ps", "--format", "{{.Names}}", "--filter", "name=^ceph-.*-(mon|mgr|osd|mds)-"]
    running = subprocess.run(list_running, capture_output=True, text=True).stdout.split()
    if not running:
        leave(4, "no container of Ceph runs on this host")
    os.environ["CROFT_ADMIN_KEY"] = key
    # A container knows only the monitors of the time when it started.
    with open(conf) as text:
        os.environ["CROFT_CONF"] = text.read()
    # Some commands remove a monitor or an OSD, and would end with its container.
    lasting = min(running, key=lambda name: ("-mon-" in name, "-osd-" in name))
    inside = ["podman", "exec", "--interactive", "--env", "CROFT_ADMIN_KEY", "--env", "CROFT_CONF", lasting, *sys.orig_argv]
    code = subprocess.run(inside).returncode
    leave(code if code in (0, 1) else 4, "")


def find_login():
    """The path of the configuration, and the options that prove who asks."""
    if "CROFT_ADMIN_KEY" in os.environ:
        copy = os.memfd_create("ceph.conf")
        os.write(copy, os.environ["CROFT_CONF"].encode())
        return "/proc/self/fd/%d" % copy, {"key": os.environ["CROFT_ADMIN_KEY"]}
    look_for_key()
    # The type of key that Ceph makes from 20.2.4 on begins like this. Debian's library does not know it.
    with open(keyring) as text:
        new = re.search(r"key *= *(Ag\S+)", text.read())
    if new:
        run_inside(new.group(1))
    return conf, {"keyring": keyring}


def connect(timeout):
    path, login = find_login()
    try:
        import rados
    except ImportError:
        leave(4, "python3-rados is not installed on this host")
    until = time.time() + timeout
    while True:
        # One that failed to connect cannot be asked again.
        connection = rados.Rados(conffile=path, name="client.admin", conf=dict(login, client_mount_timeout="5"))
        try:
            connection.connect(timeout=5)
            return connection
        except rados.Error as e:
            if time.time() >= until:
                leave(4, "the monitors do not answer: %s" % e)


def call(to, command, data, timeout):
    # The library takes a time limit and ignores it: a manager that was cut off would be waited for without end.
    send = cluster.mgr_command if to == "mgr" else cluster.mon_command
    answer = []
    asking = threading.Thread(target=lambda: answer.append(send(json.dumps(command), data.encode())), daemon=True)
    asking.start()
    asking.join(timeout)
    if not answer:
        return -errno.ETIMEDOUT, "", "no answer within %d s" % timeout
    ret, out, err = answer[0]
    return ret, out.decode("utf8", "replace"), err


def ask(to, prefix, **more):
    ret, out, err = call(to, dict(prefix=prefix, **more), "", 8)
    if ret not in (0, -errno.ENOENT) and to == "mon":
        leave(4, "the monitors do not answer %s: %s" % (prefix, err.strip() or os.strerror(-ret)))
    return out if ret == 0 else None


def doc(to, prefix, **more):
    out = ask(to, prefix, format="json", **more)
    return json.loads(out) if out else None


def pick(whole, *names):
    return {n: (whole or {}).get(n) for n in names}


def managers(dump, field):
    return [dump["active_" + field]] * bool(dump.get("available")) + [m[field] for m in dump.get("standbys", [])]


def sha(text):
    return hashlib.sha256(text.encode()).hexdigest()


def stored(key):
    return ask("mon", "config-key get", key="mgr/cephadm/" + key)


def hashed(key):
    value = stored(key)
    return None if value is None else sha(value.strip())


def kept():
    """What an orchestrator that is off would begin with, from where it keeps it."""
    specs = doc("mon", "config-key dump", key="mgr/cephadm/spec.") or {}
    services = "\n---\n".join(json.dumps(json.loads(text)["spec"]) for text in specs.values())
    return services, list(json.loads(stored("inventory") or "{}").values())


def configuration():
    """As the orchestrator brings it to hosts, with what somebody has told it to add."""
    extra = json.loads(stored("extra_ceph_conf") or "{}").get("conf") or ""
    return (ask("mon", "config generate-minimal-conf") or "") + ("\n" + extra.strip() + "\n" if extra else "")


def configured_at(hosts):
    """When cephadm began to write each daemon's current configuration. It records this after the daemon's restart."""
    records = [json.loads(stored("host." + host["hostname"]) or "{}") for host in hosts]
    return {name: it.get("last_config") for record in records for name, it in record.get("daemon_config_deps", {}).items()}


def read(with_manager=True):
    """Prints everything that the kinds read, as one JSON document, so that one round trip serves them all.

    Clients' keys leave the host only as hashes.

    Something that could not be read must not look missing, or a preview would promise to create it again: without the
    monitors there is no document, and without a manager none of the orchestrator's parts. If somebody has switched the
    orchestrator off, these parts come from the monitors, which store them for it.
    """
    status = doc("mon", "status")
    serving = with_manager and (status or {}).get("mgrmap", {}).get("available", False)
    mgr = doc("mon", "mgr dump") or {}
    config = doc("mon", "config dump") or []
    backend = [o["value"] for o in config if o["name"] == "mgr/orchestrator/orchestrator"]
    orchestrator = {
        "backend": (backend + [""])[0],
        "enabled": "cephadm" in mgr.get("modules", []),
        "paused": stored("pause"),
        "user": stored("ssh_user"),
        "configuration": bool(stored("ssh_config")),
    }
    if not orchestrator["enabled"] or orchestrator["backend"] != "cephadm":
        services, hosts = kept()
    else:
        services = ask("mgr", "orch ls", export=True, format="yaml") if serving else None
        hosts = doc("mgr", "orch host ls") if services is not None else None
    found = {
        "status": status,
        "monDump": doc("mon", "mon dump"),
        "mgr": managers(mgr, "name"),
        "mgrStarts": managers(mgr, "gid"),
        "metrics": mgr.get("services", {}).get("prometheus"),
        "fs": doc("mon", "fs dump"),
        "osdDump": doc("mon", "osd dump"),
        "osdTree": doc("mon", "osd tree"),
        # A manager that has just been silent would cost another time limit.
        "osdDf": doc("mgr", "osd df") if serving and hosts is not None else None,
        "df": doc("mon", "df"),
        "rules": doc("mon", "osd crush rule dump"),
        "osdMetadata": [pick(o, "id", "bluestore_bdev_size", "hostname") for o in doc("mon", "osd metadata") or []],
        # Before the versions: once it has ended, they are final.
        "upgrade": json.loads(stored("upgrade_state") or "null"),
        "versions": (doc("mon", "versions") or {}).get("overall", {}),
        "config": config,
        "configuration": configuration(),
        "auth": [
            {"entity": a["entity"], "caps": a.get("caps", {}), "key": sha(a["key"])}
            for a in (doc("mon", "auth ls") or {}).get("auth_dump", [])
        ],
        "identity": hashed("ssh_identity_key"),
        "public": stored("ssh_identity_pub"),
        "orchestrator": orchestrator,
        "services": services,
        "hosts": hosts,
        "configuredAt": configured_at(hosts or []),
    }
    print(json.dumps(found, default=str))


def status():
    """The same document without the parts that only a manager knows, so that one that hangs delays nothing."""
    read(with_manager=False)


def undone(c, out):
    return c.get("doneText", "") not in out


def execute():
    """Runs the commands on stdin (a JSON list) one after another; exits with code 1 at the first failure."""
    for c in json.load(sys.stdin):
        # Ceph refuses 1 where it wants 1.0, and JSON as written elsewhere makes no such difference.
        command = {k: float(v) if k == "weight" else v for k, v in c["command"].items()}
        until = time.time() + c.get("retrySeconds", 0)
        while True:
            ret, out, err = call(c["to"], command, c.get("input", ""), c.get("timeoutSeconds", 60))
            if (ret == 0 and not undone(c, out)) or time.time() > until:
                break
            time.sleep(1)
        if ret != 0 and -ret not in c.get("accept", []):
            leave(1, "%s: %s (%s)" % (command["prefix"], err.strip() or os.strerror(abs(ret)), ret))
        if ret == 0 and undone(c, out):
            leave(1, "%s had no effect: %s" % (command["prefix"], out.strip() or "no output"))


# While a monitor joins, the others hold elections and answer nobody: a command waits for them, a read does not.
cluster = connect({"read": 0, "status": 0, "execute": 60}[task])
{"read": read, "status": status, "execute": execute}[task]()
leave(0, "")
