"""Works with files in the current directory. Each line of stdin is a call in JSON, and each line of stdout its result.

A file consists of pages that repeat one letter, so "aabb" stands for 16 KiB.
"""

import fcntl
import json
import mmap
import os
import sqlite3
import sys
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path

PAGE = 4096
held: dict[str, int] = {}


def encode(letters: str) -> bytes:
    return b"".join(letter.encode() * PAGE for letter in letters)


def decode(data: bytes) -> str:
    pages = (data[at : at + PAGE] for at in range(0, len(data), PAGE))
    return "".join(chr(page[0]) if page == page[:1] * PAGE else "?" for page in pages)


@contextmanager
def opened(name: str, flags: int):
    descriptor = os.open(name, flags)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def rewrite(name: str, letters: str) -> None:
    Path(name).write_bytes(encode(letters))


def plain(name: str, letter: str, flags: int = 0) -> None:
    # O_DIRECT needs an aligned buffer.
    with opened(name, os.O_WRONLY | flags) as file, mmap.mmap(-1, PAGE) as buffer:
        buffer.write(encode(letter))
        os.write(file, buffer)


def direct(name: str, letter: str) -> None:
    plain(name, letter, os.O_DIRECT)


def append(name: str, letter: str) -> None:
    plain(name, letter, os.O_APPEND)


def mapped(name: str, letter: str, sync: bool = False) -> None:
    with opened(name, os.O_RDWR) as file, mmap.mmap(file, 0) as memory:
        memory[:PAGE] = encode(letter)
        if sync:
            memory.flush()


def msynced(name: str, letter: str) -> None:
    mapped(name, letter, sync=True)


def truncate(name: str, letters: str) -> None:
    os.truncate(name, len(letters) * PAGE)


def rename(name: str, letters: str) -> None:
    rewrite(f"{name}.new", letters)
    os.rename(f"{name}.new", name)


def backdated(name: str, letter: str) -> None:
    before = os.stat(name)
    plain(name, letter)
    os.utime(name, ns=(before.st_atime_ns, before.st_mtime_ns))


def read(name: str) -> str:
    return decode(Path(name).read_bytes())


def read_mapped(name: str) -> str:
    with opened(name, os.O_RDONLY) as file, mmap.mmap(file, 0, prot=mmap.PROT_READ) as memory:
        return decode(memory[:])


def hold(name: str, flags: int) -> int:
    if name not in held:
        held[name] = os.open(name, flags)
    return held[name]


def read_held(name: str) -> str:
    # Page by page, as a database reads. A read beyond the end makes the kernel ask for the file's size first.
    file, data = hold(name, os.O_RDONLY), b""
    while page := os.pread(file, PAGE, len(data)):
        data += page
    return decode(data)


def close(name: str) -> None:
    os.close(held.pop(name))


def lock(name: str, call: str) -> str:
    try:
        getattr(fcntl, call)(hold(name, os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return "refused"
    return "granted"


def count_mapped(name: str, until: str) -> str:
    """Counts in a mapped page, until that other file exists. Returns how many increments the file lacks."""
    count = 0
    with opened(name, os.O_RDWR) as file, mmap.mmap(file, 0) as memory:
        memory[:8] = bytes(8)
        while count % 1000 or not os.path.exists(until):
            memory[:8] = (int.from_bytes(memory[:8], "big") + 1).to_bytes(8, "big")
            count += 1
    assert count > 0
    return str(count - int.from_bytes(Path(name).read_bytes()[:8], "big"))


def sql(name: str, *statements: str) -> str:
    """Returns the first column of the last statement."""
    with closing(sqlite3.connect(name, timeout=300, isolation_level=None)) as database:
        results = [database.execute(one).fetchall() for one in statements]
    return " ".join(str(row[0]) for row in results[-1])


def sql_in_parallel(name: str, statement: str, times: str) -> None:
    with ProcessPoolExecutor(3) as pool:
        for result in [pool.submit(sql, name, statement) for _ in range(int(times))]:
            result.result()


for line in sys.stdin:
    function, *arguments = json.loads(line)
    print(json.dumps(globals()[function](*arguments) or ""), flush=True)
