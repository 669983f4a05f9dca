"""W16 and W19: locks and large values, through ZooKeeper's client."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

from functools import partial
from typing import TYPE_CHECKING

from ..servers import Ensemble
from ..stock_client import StockClient, clients

if TYPE_CHECKING:
    from . import Bench


def locks(b: "Bench", ensembles: list[Ensemble]) -> None:
    with clients(b.lab, ensembles) as users:
        for user in b.steady_rounds(users, "W16"):
            rate(b, user, "W16", "Curator: four sessions compete for a lock", "lock 2")


def large_writes(b: "Bench", ensembles: list[Ensemble]) -> None:
    with clients(b.lab, ensembles) as users:
        for user in b.steady_rounds(users, "W19"):
            rate(b, user, "W19", "four writers set 1 MB, 100 times each", "large-writes 100")


def rate(b: "Bench", user: StockClient, key: str, title: str, workload: str) -> None:
    b.sheet.line(key, title, "op/s", "more")
    b.sheet.line(f"{key} CPU", f"{title}: server CPU", "µs/op", "less")
    run, void = b.measure(partial(user.run, workload))
    b.sheet.add(key, user.name, run.rate, void)
    b.sheet.add(f"{key} CPU", user.name, run.cpu_millis_each * 1e3, void)
