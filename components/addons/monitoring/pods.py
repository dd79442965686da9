"""Tells Prometheus which pods fail or were evicted, for which it asks the cluster's API when it is asked itself.

Argument: a file with {"address": ADDRESS, "port": PORT, "identity": PEM_FILE, "servers": ["ADDRESS:PORT", ...]}.
"""
import json
import ssl
import sys
from contextlib import closing
from datetime import datetime, timedelta, timezone
from http.client import HTTPException, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socket import AF_INET, AF_INET6

# A large image may take this long over a slow line.
FIRST_START = timedelta(minutes=30)
STARTING = (None, "ContainerCreating", "PodInitializing")
EVICTIONS = "/api/v1/events?fieldSelector=reason=Evicted,source=kubelet"


def fails(pod, containers):
    """By its containers and not by its condition Ready, which all pods of a host that is away lose."""
    unready = [c for c in containers if not c["ready"] and c["state"].get("terminated", {}).get("exitCode") != 0]
    if any(c["restartCount"] or c["state"].get("waiting", {}).get("reason") not in STARTING for c in unready):
        return True
    created = datetime.strptime(pod["metadata"]["creationTimestamp"], "%Y-%m-%dT%H:%M:%S%z")
    return bool(unready or not containers) and datetime.now(timezone.utc) - created > FIRST_START


def lines(pod):
    """Nothing for a pod that nobody tries to run any more."""
    status = pod["status"]
    if status["phase"] in ("Succeeded", "Failed") or "deletionTimestamp" in pod["metadata"]:
        return ""
    containers = status.get("initContainerStatuses", []) + status.get("containerStatuses", [])
    labels = '{namespace="%(namespace)s",pod="%(name)s"}' % pod["metadata"]
    restarts = sum(c["restartCount"] for c in containers)
    return "croft_pod_failing%s %d\ncroft_pod_restarts_total%s %d\n" % (labels, fails(pod, containers), labels, restarts)


def eviction_lines(events):
    """From events, since a StatefulSet or DaemonSet deletes its evicted pod at once. A pod may have several."""
    evicted = {(e["source"].get("host", ""), e["metadata"]["namespace"], e["involvedObject"].get("name", "")) for e in events}
    return "".join("croft_pod_evicted{node=%s,namespace=%s,pod=%s} 1\n" % tuple(map(json.dumps, one)) for one in sorted(evicted))


def metrics_of(server):
    return "".join(map(lines, pods_of(server))) + eviction_lines(items_of(server, EVICTIONS))


def pods_of(server):
    return items_of(server, "/api/v1/pods")


def items_of(server, path):
    # Read each time, since the certificate is renewed.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(settings["identity"])
    context.load_cert_chain(settings["identity"])
    with closing(HTTPSConnection(server, timeout=8, context=context)) as api:
        api.request("GET", path)
        answer = api.getresponse()
        if answer.status != 200:
            raise HTTPException(answer.status, answer.reason)
        return json.load(answer)["items"]


class Metrics(BaseHTTPRequestHandler):
    def do_GET(self):
        reasons = []
        for server in settings["servers"]:
            try:
                metrics = metrics_of(server)
            except (OSError, HTTPException, ValueError) as error:
                reasons.append("%s lists no pods or events: %r\n" % (server, error))
            else:
                return self.answer(200, metrics)
        sys.stderr.writelines(reasons)
        return self.answer(503, "".join(reasons))

    def answer(self, status, body):
        self.send_response(status)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    with open(sys.argv[1]) as text:
        settings = json.load(text)
    ThreadingHTTPServer.address_family = AF_INET6 if ":" in settings["address"] else AF_INET
    ThreadingHTTPServer((settings["address"], settings["port"]), Metrics).serve_forever()
