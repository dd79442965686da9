"""Prometheus's HTTP service discovery for the containers that have `metrics`.

Arguments: the file of pods.py, and one with {"port": PORT, "containers": [see targets.ts, ...]}.
"""
import json
import sys
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pods


def port_of(pod, container):
    """None if the pod has no port of that name."""
    port = container["port"]
    if isinstance(port, int):
        return port
    members = pod["spec"]["containers"] + pod["spec"].get("initContainers", [])
    return {one.get("name"): one["containerPort"] for member in members for one in member.get("ports", [])}.get(port)


def runs(pod, container):
    metadata = pod["metadata"]
    return (
        metadata["namespace"] == container["namespace"]
        and container["selector"].items() <= metadata.get("labels", {}).items()
        and pod["status"]["phase"] == "Running"
        and "deletionTimestamp" not in metadata
        and port_of(pod, container) is not None
    )


def target(server, pod, container):
    name = pod["metadata"]["name"]
    fields = dict(container, pod=name, port=port_of(pod, container))
    path = "/api/v1/namespaces/%(namespace)s/pods/%(pod)s:%(port)d/proxy%(path)s" % fields
    labels = {key: container[key] for key in ("release", "container", "namespace")}
    return {"targets": [server], "labels": dict(labels, pod=name, instance=name, __metrics_path__=path)}


class Targets(BaseHTTPRequestHandler):
    def do_GET(self):
        """After an error, Prometheus keeps the targets that it has."""
        for server in pods.settings["servers"]:
            try:
                running = pods.pods_of(server)
            except (OSError, HTTPException, ValueError):
                continue
            found = [target(server, pod, one) for one in settings["containers"] for pod in running if runs(pod, one)]
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(found).encode())
            return
        self.send_error(503, "no API server lists the pods")

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    pods.settings, settings = (json.loads(Path(path).read_text()) for path in sys.argv[1:])
    ThreadingHTTPServer(("127.0.0.1", settings["port"]), Targets).serve_forever()
