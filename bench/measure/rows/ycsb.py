"""W21: Oxia's workloads through ZooKeeper's client. Then the leader of that tree is killed, and comes back."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import time
from functools import partial
from typing import TYPE_CHECKING

from ..generator import crowd
from ..machine import live_heap
from ..servers import Ensemble, Server
from ..stock_client import StockClient, clients
from .crowds import record
from .rates import THREE

if TYPE_CHECKING:
    from . import Bench

KEYS = 1_000_000
MIXES = {"a": "50 % reads", "b": "95 % reads", "c": "only reads", "d": "95 % reads, newest keys"}


def ycsb(b: "Bench") -> None:
    with b.ensembles(*THREE, heap=2048, jvm=["-Dzookeeper.snapCount=1000000"]) as ensembles:
        with clients(b.lab, ensembles) as users:
            mixes(b, users)
        failovers(b, ensembles)


def mixes(b: "Bench", users: list[StockClient]) -> None:
    for user in users:
        measure(b, user, "insert", "YCSB: a million inserts, from a cold start")
        for mix in MIXES:
            user.run(f"{mix} {KEYS}")
    for user in b.rounds(users):
        for mix, title in MIXES.items():
            measure(b, user, mix, f"YCSB {mix.upper()}: {title}")


def measure(b: "Bench", user: StockClient, mix: str, title: str) -> None:
    b.sheet.line(f"W21 {mix}", title, "op/s", "more")
    b.sheet.line(f"W21 {mix} CPU", f"{title}: server CPU", "µs/op", "less")
    run, void = b.measure(partial(user.run, f"{mix} {KEYS}"))
    b.sheet.add(f"W21 {mix}", user.name, run.rate, void)
    b.sheet.add(f"W21 {mix} CPU", user.name, run.cpu_millis_each * 1e3, void)


def failovers(b: "Bench", ensembles: list[Ensemble]) -> None:
    b.sheet.line("W21 heap", "a million znodes: live heap of the leader", "MB", "less")
    b.sheet.line("W21 failover", "a million znodes, leader killed: no write acknowledged for", "ms", "less")
    b.sheet.line("W21 restart", "a million znodes: the killed server serves again after", "s", "less")
    for ensemble in b.rounds(ensembles):
        leader = ensemble.leader()
        b.sheet.add("W21 heap", ensemble.name, live_heap(b.lab.java, leader.pid) / 1e6)
        record(b, "W21 failover", ensemble.name, crowd(ensemble, "gap", strike=leader.kill), "gapMillis", None)
        b.sheet.add("W21 restart", ensemble.name, *b.measure(partial(restart_seconds, leader)))


def restart_seconds(server: Server) -> float:
    start = time.monotonic()
    server.launch().wait_until_serving(600)
    return time.monotonic() - start
