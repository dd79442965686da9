"""Simulates Cloudflare's API with the zone example.org, and forks once it listens. Its state is in the working directory:

address  what /ip answers
record   the address of the last update
outage   if it exists, the connection that follows /ip fails and removes it
"""

import json
import os
import socket
import ssl
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path


class Handler(BaseHTTPRequestHandler):
    def answer(self, text):
        self.wfile.write(f"HTTP/1.0 200 OK\r\n\r\n{text}".encode())
        try:
            self.connection.unwrap()
        except OSError:
            pass

    def do_GET(self):
        if self.path == "/ip":
            self.answer(Path("address").read_text())
            if Path("outage").exists():
                self.connection.shutdown(socket.SHUT_WR)
                # The plain socket's method, so that there is no TLS handshake.
                socket.socket.accept(self.server.socket)[0].close()
                Path("outage").unlink()
        else:
            found = [{"id": "1"}] if "example.org" in self.path else []
            self.answer(json.dumps({"result": found, "success": True}))

    def do_PUT(self):
        record = json.loads(self.rfile.read(int(self.headers["content-length"])))
        Path("record").write_text(record["content"])
        self.answer(json.dumps({"success": True}))


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("identity.pem")
server = HTTPServer(("127.0.0.1", 443), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
if os.fork() == 0:
    server.serve_forever()
