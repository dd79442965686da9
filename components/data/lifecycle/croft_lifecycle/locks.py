from __future__ import annotations

import fcntl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path


@contextmanager
def host_lock(path: Path, on_wait: Callable[[], None]) -> Iterator[None]:
    """The releases share a host's repository and staging folder. Whoever has this lock waits for no Lease, and has a watchdog."""
    with path.open("w") as file:
        notice = threading.Timer(3, on_wait)
        notice.start()
        try:
            fcntl.flock(file, fcntl.LOCK_EX)
        finally:
            notice.cancel()
        yield
