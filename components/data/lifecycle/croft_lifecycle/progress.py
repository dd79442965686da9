from __future__ import annotations

import os
import time

# Open if the workstation follows this process; see provider/ssh/script.ts.
DESCRIPTOR = 8
IS_FOLLOWED = os.path.exists(f"/proc/self/fd/{DESCRIPTOR}")


def report(text: str) -> None:
    if IS_FOLLOWED:
        os.write(DESCRIPTOR, f"@progress {text}\n".encode(errors="replace"))
    else:
        print(text)


def size(count: float) -> str:
    """Like `size` in components/common/units.ts."""
    units = {"TiB": 2**40, "GiB": 2**30, "MiB": 2**20}
    unit, length = next((one for one in units.items() if count >= one[1]), ("KiB", 2**10))
    return f"{count / length:.{1 if count < 10 * length else 0}f} {unit}"


class Meter:
    """Reports files, bytes and rate. The journal gets fewer lines than a person."""

    def __init__(self, label: str) -> None:
        self.label = label
        self.files = self.bytes = 0
        self.began = self.shown = time.monotonic()

    def update(self, files: int, count: int) -> None:
        self.files, self.bytes = files, count
        if time.monotonic() - self.shown >= (5 if IS_FOLLOWED else 300):
            self.show()

    def show(self) -> None:
        self.shown = time.monotonic()
        rate = self.bytes / max(self.shown - self.began, 0.001)
        report(f"  {self.label}: {self.files} file{'' if self.files == 1 else 's'}, {size(self.bytes)}, {size(rate)}/s")
