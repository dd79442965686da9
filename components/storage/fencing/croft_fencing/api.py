"""The Kubernetes API without kubectl, whose start would cost more than the rest of a poll."""

from __future__ import annotations

import base64
import http.client
import json
import os
import re
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from .errors import Unavailable

Object = dict[str, Any]

LOCKS = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"
LOCK = "croft-fencing"
# Longer than the timeouts of one step, so that the holder of an older lock has died or given up.
LOCK_SECONDS = 120


class Api:
    def __init__(self, address: str, port: int, kubeconfig: str = "/etc/kubernetes/admin.conf") -> None:
        self.address, self.port, self.kubeconfig = address, port, Path(kubeconfig)

    def context(self) -> ssl.SSLContext:
        """Reads the kubeconfig each time, since `pulumi up` renews its certificate."""
        fields = re.findall(r"([a-z-]+)-data: (\S+)", self.kubeconfig.read_text())
        pem = {name: base64.b64decode(value).decode() for name, value in fields}
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(cadata=pem["certificate-authority"])
        with open(os.memfd_create("client"), "w") as file:
            print(pem["client-certificate"], pem["client-key"], sep="\n", file=file, flush=True)
            context.load_cert_chain(f"/proc/self/fd/{file.fileno()}")
        return context

    def request(self, method: str, path: str, body: Object | None = None) -> Object | None:
        """Returns None if the object does not exist. Reads are linearizable, so they too need the quorum of etcd."""
        headers = {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
        try:
            connection = http.client.HTTPSConnection(self.address, self.port, timeout=5, context=self.context())
            try:
                connection.request(method, path, None if body is None else json.dumps(body), headers)
                response = connection.getresponse()
                text = response.read().decode()
            finally:
                connection.close()
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(f"the Kubernetes API does not answer: {error}") from None
        if response.status == 404:
            return None
        if response.status >= 300:
            raise Unavailable(f"{method} {path}: {text.strip()}")
        return dict(json.loads(text))

    def items(self, path: str) -> list[Object]:
        return list((self.request("GET", path) or {}).get("items", []))

    def delete(self, collection: str, item: Object) -> None:
        """Deletes this very object at once, and not a later one of its name."""
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": item["metadata"]["uid"]}}
        self.request("DELETE", f"{collection}/{item['metadata']['name']}", options)

    @contextmanager
    def lock(self, holder: str) -> Iterator[None]:
        """Keeps the other control planes and `pulumi up` from changing a fence at the same time."""
        if held := self.request("GET", f"{LOCKS}/{LOCK}"):
            since = datetime.strptime(held["metadata"]["creationTimestamp"], "%Y-%m-%dT%H:%M:%S%z")
            if (datetime.now(timezone.utc) - since).total_seconds() < LOCK_SECONDS:
                raise Unavailable(f"{held['spec']['holderIdentity']} is changing a fence")
            self.delete(LOCKS, held)
        lease = self.request("POST", LOCKS, {"metadata": {"name": LOCK}, "spec": {"holderIdentity": holder}})
        assert lease
        try:
            yield
        finally:
            with suppress(Unavailable):
                self.delete(LOCKS, lease)
