"""Keeps a SQLite database open for each journal mode. `python3 THIS MODE STATEMENT` has that server run a statement."""

import signal
import sqlite3
import sys
from xmlrpc.client import ServerProxy
from xmlrpc.server import SimpleXMLRPCServer


def serve() -> None:
    databases = {mode: sqlite3.connect(f"/data/{mode}.db", isolation_level=None) for mode in ("delete", "wal")}
    for mode, database in databases.items():
        assert database.execute(f"pragma journal_mode={mode}").fetchall() == [(mode,)]
    server = SimpleXMLRPCServer(("", 8080), logRequests=False)
    server.register_function(lambda mode, statement: databases[mode].execute(statement).fetchall(), "run")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    try:
        server.serve_forever()
    finally:
        for database in databases.values():
            database.close()


if len(sys.argv) == 1:
    serve()
else:
    for row in ServerProxy("http://127.0.0.1:8080").run(*sys.argv[1:]):
        print(*row, sep="\t")
