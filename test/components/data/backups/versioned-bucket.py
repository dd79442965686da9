"""A proxy for the S3 server at HOST:PORT that names versions and serves none by name, as Cloudflare R2 does.

It also refuses an upload without a checksum. It prints its port, and then the path of each upload.
"""

import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def forward(self):
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        if "versionId=" in self.path:
            return self.send_error(501)
        if self.command == "PUT":
            if "content-md5" not in self.headers:
                return self.send_error(400)
            print(self.path, flush=True)
        server = HTTPConnection(sys.argv[1])
        server.request(self.command, self.path, body, dict(self.headers))
        answer = server.getresponse()
        self.send_response_only(answer.status)
        for name, value in answer.getheaders():
            if name.lower() != "transfer-encoding":
                self.send_header(name, value)
        self.send_header("x-amz-version-id", "7e1")
        self.send_header("connection", "close")
        self.end_headers()
        self.wfile.write(answer.read())

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = forward


proxy = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(proxy.server_port, flush=True)
proxy.serve_forever()
