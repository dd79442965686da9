class Failure(Exception):
    """An expected failure. Its message is for the user."""


class ApiError(Failure):
    """A request to the Kubernetes API has failed. A later one may succeed."""


class LeaseLost(Failure):
    """The operation no longer has the release's Lease, and must change nothing more."""


class RepositoryLocked(Failure):
    """Another process has Borg's lock."""


class RepositoryDamaged(Failure):
    """Borg has met data in the repository that it cannot read."""


class DiskFull(Failure):
    """The disk of a volume has no room for what is restored."""
