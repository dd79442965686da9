"""Forwards Alertmanager's request for /RECEIVER to that receiver's URL. `GET /` returns the last answer of each.

Arguments: the port on the loopback interface, the folder that has each secret URL in a file of its receiver's name, and the file
with the webhook's URL if that is no secret.
"""
import json
import re
import sys
from base64 import b64encode
from collections import Counter
from contextlib import closing
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

PATH = re.compile(r"/(webhook|telegram|discord|heartbeat)(/|$)")
URL = re.compile(r"https?://[!-~]+")
NTFY_MARKS = {"template=alertmanager", "tpl=alertmanager"}
MAX_LISTED = 10
answers = {}


def shortened(text, max_bytes):
    encoded = text.encode()
    return text if len(encoded) <= max_bytes else encoded[: max_bytes - 3].decode(errors="ignore") + "..."


def ntfy_message(group):
    """The title and the text of a group of alerts, the newest first. ntfy refuses a text above 4096 bytes."""
    alerts = sorted(group["alerts"], key=lambda alert: (alert["status"] == "firing", alert["startsAt"]), reverse=True)
    name = group["groupLabels"].get("alertname", "Alert")
    statuses = Counter(alert["status"] for alert in alerts)
    counts = ", ".join("%d %s" % (count, status) for status, count in statuses.items())
    lines = [
        ("Resolved: " if alert["status"] == "resolved" else "")
        + shortened(alert["annotations"].get("summary") or " ".join(alert["labels"].values()), 200)
        for alert in alerts[:MAX_LISTED]
    ]
    if len(alerts) > MAX_LISTED:
        lines.append("... and %d more. `npx croft status` lists all that are firing." % (len(alerts) - MAX_LISTED))
    if statuses["firing"]:
        lines += ["", shortened(alerts[0]["annotations"].get("description", ""), 800)]
    return "%s: %s" % (shortened(name, 100), counts), "\n".join(lines).strip()


def forward(url, body):
    """The status and body of the answer. A redirect is not followed, since that would turn the POST into a GET."""
    if not URL.fullmatch(url):
        return 400, "the stack's secret is not an HTTP or HTTPS URL"
    parts = urlsplit(url)
    headers = {"Content-Type": "application/json", "User-Agent": "Alertmanager"}
    parameters = parts.query.split("&")
    # ntfy's own template takes about 700 bytes for each alert, and servers up to 2.13 lack it.
    if NTFY_MARKS.intersection(parameters):
        title, text = ntfy_message(json.loads(body))
        kept = [parameter for parameter in parameters if parameter not in NTFY_MARKS]
        parts = parts._replace(query="&".join([*kept, "title=" + quote(title)]))
        body, headers["Content-Type"] = text.encode(), "text/plain; charset=utf-8"
    if parts.username is not None:
        login = unquote("%s:%s" % (parts.username, parts.password or ""))
        headers["Authorization"] = "Basic " + b64encode(login.encode()).decode()
    kind = HTTPSConnection if parts.scheme == "https" else HTTPConnection
    with closing(kind(parts.netloc.rpartition("@")[2], timeout=15)) as server:
        server.request("POST", (parts.path or "/") + (parts.query and "?" + parts.query), body, headers)
        answer = server.getresponse()
        return answer.status, answer.read(65536).decode(errors="replace")


def redacted(text, url):
    """An error page may repeat the URL. All of it but the scheme and the host may be secret."""
    for part in re.findall(r"[\w.%+~-]{6,}", re.sub(r"^\w+://([^/]*@)?[^/]*", r"\1", url)):
        text = text.replace(part, "***")
    return text


class Proxy(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        match = PATH.match(self.path)
        if match is None:
            return self.answer(404, "")
        name, url = match[1], ""
        try:
            # Read each time, so that a changed secret needs no restart.
            is_plain = name == "webhook" and len(sys.argv) > 3
            url = (Path(sys.argv[3]) if is_plain else Path(sys.argv[2], name)).read_text()
            status, text = forward(url, body)
        except (OSError, HTTPException, ValueError) as error:
            status, text = 502, "no answer: %s" % error
        if status >= 300:
            text = " ".join(redacted(text, url).split())
            print("%s: %d %s" % (name, status, text[:300]), file=sys.stderr)
        answers[name] = "%d %s" % (status, text[:300]) if status >= 300 else str(status)
        return self.answer(status, text)

    def do_GET(self):
        self.answer(200, json.dumps(answers))

    def answer(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Proxy).serve_forever()
