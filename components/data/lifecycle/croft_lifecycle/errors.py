def describe(error: Exception) -> str:
    """One message in place of a traceback."""
    is_expected = isinstance(error, OSError) or type(error).__module__.startswith("croft_lifecycle")
    return str(error) if is_expected else f"unexpected {type(error).__name__}: {error}"


class Failure(Exception):
    """An expected failure. Its message is for the user."""


class ApiError(Failure):
    """A request to the Kubernetes API has failed. A later one may succeed."""


class LeaseLost(Failure):
    """The operation no longer has the release's Lease, and must change nothing more."""


class RepositoryLocked(Failure):
    """Another process has Borg's lock."""


class RepositoryUnreachable(Failure):
    """The connection to the backup server has failed."""


class PauseFailed(Failure):
    """Not every writer has stayed paused throughout a copy, which therefore does not count."""


class RepositoryDamaged(Failure):
    """Borg has met data in the repository that it cannot read."""


class DiskFull(Failure):
    """The disk of a volume has no room for what is restored."""
