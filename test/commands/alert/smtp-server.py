"""An SMTP server with STARTTLS and a login, which prints each message as a line of JSON.

Arguments: the port, a PEM file with the certificate and its key, and the password.
"""
import json
import ssl
import sys
import threading
from email import message_from_bytes, policy

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

port, identity, password = sys.argv[1:]


class Printer:
    async def handle_DATA(self, _server, _session, envelope):
        message = message_from_bytes(envelope.content, policy=policy.default)
        text = message.get_body(["plain"]).get_content().replace("\r", "").strip()
        print(json.dumps({"to": envelope.rcpt_tos, "subject": message["Subject"], "text": text}), flush=True)
        return "250 OK"


def log_in(_server, _session, _envelope, _mechanism, login):
    return AuthResult(success=login.password.decode() == password, handled=False)


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(identity)
options = {"tls_context": context, "require_starttls": True, "auth_required": True, "authenticator": log_in}
# Its prompts for LOGIN are not the usual ones, and Alertmanager does not answer them.
Controller(Printer(), hostname="127.0.0.1", port=int(port), auth_exclude_mechanism=["LOGIN"], **options).start()
print("{}", flush=True)
threading.Event().wait()
