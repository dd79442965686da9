class Unavailable(Exception):
    """The API or Ceph cannot do this now. Every step may be repeated."""
