"""W21: Oxia's workloads through ZooKeeper's client. Then the leader of that tree is killed, and comes back."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import time
from functools import partial
from typing import TYPE_CHECKING

from ..machine import live_heap
from ..servers import Ensemble, Server
from ..stock_client import StockClient, clients
from . import stock
from .rates import THREE

if TYPE_CHECKING:
    from . import Bench

KEYS = 1_000_000
MIXES = {"a": "50 % reads", "c": "only reads"}


def ycsb(b: "Bench") -> None:
    with b.ensembles(*THREE, heap=2048, jvm=["-Dzookeeper.snapCount=1000000"]) as ensembles:
        with clients(b.lab, ensembles) as users:
            mixes(b, users)
        restarts(b, ensembles)


def mixes(b: "Bench", users: list[StockClient]) -> None:
    for user in users:
        user.run(f"insert {KEYS}")
    for user in b.steady_rounds(users, *(f"W21 {mix}" for mix in MIXES)):
        for mix, title in MIXES.items():
            stock.rate(b, user, f"W21 {mix}", f"YCSB {mix.upper()}: {title}", f"{mix} {KEYS}")


def restarts(b: "Bench", ensembles: list[Ensemble]) -> None:
    b.sheet.line("W21 heap", "a million znodes: live heap of the leader", "MB", "less")
    b.sheet.line("W21 restart", "a million znodes: the killed server serves again after", "s", "less")
    for ensemble in b.rounds(ensembles):
        leader = ensemble.leader()
        b.sheet.add("W21 heap", ensemble.name, live_heap(b.lab.java, leader.pid) / 1e6)
        leader.kill()
        b.sheet.add("W21 restart", ensemble.name, *b.measure(partial(restart_seconds, leader)))


def restart_seconds(server: Server) -> float:
    start = time.monotonic()
    server.launch().wait_until_serving(600)
    return time.monotonic() - start
