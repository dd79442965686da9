"""Tells Prometheus what smart power sockets measure, which it asks when it is asked itself.

Arguments: the address and the port to listen on, and a file with {HOST: {"url": URL, "path": [KEY, ...]}}, where the
path leads to the watts in the JSON that the URL answers with.
"""
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socket import AF_INET, AF_INET6, gethostbyname
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

# Bytes of an answer. No socket has that much to say.
LONGEST = 1 << 20

address, port, file = sys.argv[1:]
with open(file) as text:
    sockets = json.load(text)


def request(url):
    """Tasmota answers only what comes from its own page, which it knows by its IPv4 address. Others do not mind."""
    asking = Request(url)
    with suppress(OSError):
        asking.add_header("Referer", "http://%s/" % gethostbyname(urlsplit(url).hostname))
    return asking


def line(host):
    """Nothing for a socket that does not answer with a number; its reason is in the journal."""
    try:
        with urlopen(request(sockets[host]["url"]), timeout=5) as answer:
            value = json.loads(answer.read(LONGEST))
        for key in sockets[host]["path"]:
            value = value[int(key) if isinstance(value, list) else key]
        if isinstance(value, bool):
            raise TypeError("%s is no number" % value)
        return 'power_watts{host="%s"} %s\n' % (host, float(value))
    except (OSError, HTTPException, ValueError, LookupError, TypeError) as error:
        print("%s: %s answers no watts: %r" % (host, sockets[host]["url"], error), file=sys.stderr, flush=True)
        return ""


class Metrics(BaseHTTPRequestHandler):
    def do_GET(self):
        with ThreadPoolExecutor(len(sockets)) as asking:
            lines = "".join(asking.map(line, sockets))
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(lines.encode())

    def log_message(self, *_):
        pass


ThreadingHTTPServer.address_family = AF_INET6 if ":" in address else AF_INET
ThreadingHTTPServer((address, int(port)), Metrics).serve_forever()
