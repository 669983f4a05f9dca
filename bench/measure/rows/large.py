"""W19 and W20: large values, long lists and many watches, through ZooKeeper's client."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

from functools import partial
from typing import TYPE_CHECKING

from ..servers import Ensemble
from ..stock_client import Run, StockClient, clients

if TYPE_CHECKING:
    from . import Bench


def large(b: "Bench", ensembles: list[Ensemble]) -> None:
    with clients(b.lab, ensembles) as users:
        if "W19" in b.wanted:
            queue(b, users)
            with clients(b.lab, ensembles, background=True) as watchers:
                reads(b, list(zip(watchers, users)))
            writes(b, users)
        if "W20" in b.wanted:
            watches(b, users)


def queue(b: "Bench", users: list[StockClient]) -> None:
    title = "a queue of 100,000 children is listed after each delete"
    b.sheet.line("W19 queue", title, "lists/s", "more")
    b.sheet.line("W19 queue CPU", f"{title}: server CPU", "ms/list", "less")
    for user in users:
        user.run("queue 100")
    for user in b.rounds(users):
        run, void = b.measure(partial(user.run, "queue 100"))
        b.sheet.add("W19 queue", user.name, run.rate, void)
        b.sheet.add("W19 queue CPU", user.name, run.cpu_millis_each, void)


def reads(b: "Bench", pairs: list[tuple[StockClient, StockClient]]) -> None:
    title = "a znode of 3 MB changes 20 times, and 100 watchers read it"
    b.sheet.line("W19 reads", title, "MB/s", "more")
    b.sheet.line("W19 reads CPU", f"{title}: server CPU", "s", "less")
    b.sheet.line("W19 reads p99", f"{title}: p99 of a bystander", "ms", "less")
    for user, bystander in pairs:
        with_bystander(user, bystander, "large-reads 5")
    for user, bystander in b.rounds(pairs):
        (run, p99), void = b.measure(partial(with_bystander, user, bystander, "large-reads 20"))
        b.sheet.add("W19 reads", user.name, 3 * run.rate, void)
        b.sheet.add("W19 reads CPU", user.name, run.cpu_seconds, void)
        b.sheet.add("W19 reads p99", user.name, p99, void)


def with_bystander(user: StockClient, bystander: StockClient, workload: str) -> tuple[Run, float]:
    bystander.ask("prepare bystander 3")
    return user.run(workload), bystander.ask("run bystander 3")


def writes(b: "Bench", users: list[StockClient]) -> None:
    title = "four writers set 1 MB, 100 times each"
    b.sheet.line("W19 writes", title, "MB/s", "more")
    b.sheet.line("W19 writes CPU", f"{title}: CPU of each server", "ms/MB", "less")
    for user in users:
        user.run("large-writes 100")
    for user in b.rounds(users):
        run, void = b.measure(partial(user.run, "large-writes 100"))
        b.sheet.add("W19 writes", user.name, run.rate, void)
        b.sheet.add("W19 writes CPU", user.name, run.cpu_millis_each / len(user.ensemble.servers), void)


def watches(b: "Bench", users: list[StockClient]) -> None:
    title = "30 sessions watch 100,000 znodes, which all change"
    b.sheet.line("W20", title, "s", "less")
    b.sheet.line("W20 CPU", f"{title}: server CPU", "s", "less")
    for user in users * 2:
        user.run("watches 10000")
    for user in b.rounds(users):
        run, void = b.measure(partial(user.run, "watches 100000"))
        b.sheet.add("W20", user.name, run.seconds, void)
        b.sheet.add("W20 CPU", user.name, run.cpu_seconds, void)
