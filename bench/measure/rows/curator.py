"""W16: what Curator sees of three servers."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

from functools import partial
from typing import TYPE_CHECKING

from ..servers import Ensemble
from ..stock_client import clients

if TYPE_CHECKING:
    from . import Bench


def curator(b: "Bench", ensembles: list[Ensemble]) -> None:
    b.sheet.line("W16 locks", "Curator: four sessions compete for a lock", "handovers/s", "more")
    b.sheet.line("W16 cache", "Curator: a CuratorCache loads 100,000 znodes", "ms", "less")
    with clients(b.lab, ensembles) as users:
        for user in users * 4:
            user.run("lock 2")
        for user in b.rounds(users):
            run, void = b.measure(partial(user.run, "lock 2"))
            b.sheet.add("W16 locks", user.name, run.rate, void)
        for user in users:
            user.run("cache 100000")
        for user in b.rounds(users):
            run, void = b.measure(partial(user.run, "cache 100000"))
            b.sheet.add("W16 cache", user.name, run.seconds * 1e3, void)
