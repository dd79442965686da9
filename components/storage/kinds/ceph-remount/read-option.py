"""Prints an option of a running Ceph client. Arguments: its admin socket, and the option's name.

The hosts have no `ceph` command. A request ends with a null byte, and an answer begins with its length.
"""

import json
import socket
import sys

path, option = sys.argv[1:]
with socket.socket(socket.AF_UNIX) as connection:
    connection.settimeout(10)
    connection.connect(path)
    connection.sendall(json.dumps({"prefix": "config get", "var": option}).encode() + b"\0")
    answer = connection.makefile("rb")
    print(json.loads(answer.read(int.from_bytes(answer.read(4), "big")))[option])
