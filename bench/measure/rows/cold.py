"""W24 and W25: three servers that have had no load, so that their busy code is not compiled yet."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import statistics
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TYPE_CHECKING

from ..generator import environment
from ..machine import HOME, proportional_bytes
from ..servers import Ensemble
from ..stock_client import MAX_BUFFER, Run, StockClient, clients

if TYPE_CHECKING:
    from . import Bench

KINDS = ("zabra", "reference")
DEPLOYMENT = "deployment 1000"
IDLE_MINUTES = (1, 10)
RETURN = "return 1000"
ADMINISTRATORS = "load.administrators=ip:127.0.0.1;ip:::1"


def idle_then_burst(b: "Bench") -> None:
    quiet = "50 sessions and one write a second"
    for minute in IDLE_MINUTES:
        b.sheet.line(f"W24 minute {minute}", f"{quiet}: CPU of a server in minute {minute}", "% of a core", "less")
    b.sheet.line("W24 idle memory", f"{quiet}: PSS of a server", "MB", "less")
    burst = "then 100 watchers read 3 MB 20 times"
    b.sheet.line("W24 burst CPU", f"{burst}: server CPU", "s", "less")
    b.sheet.line("W24 burst p99", f"{burst}: p99 of a bystander", "ms", "less")
    with b.ensembles(*KINDS, jvm=[MAX_BUFFER]) as ensembles, clients(b.lab, ensembles) as users:
        idle(b, users)
        for user in users:
            with clients(b.lab, [user.ensemble], background=True) as (watchers,):
                run, p99 = with_bystander(watchers, user, "large-reads 20")
            b.sheet.add("W24 burst CPU", user.name, run.cpu_seconds)
            b.sheet.add("W24 burst p99", user.name, p99)


def idle(b: "Bench", users: list[StockClient]) -> None:
    """Idle ensembles do not disturb each other, so they all wait at the same time."""
    with ThreadPoolExecutor(len(users)) as threads:
        list(threads.map(lambda user: user.run("quiet 10"), users))
        for minute in range(1, IDLE_MINUTES[-1] + 1):
            runs = list(threads.map(lambda user: user.run("quiet 60"), users))
            for user, run in zip(users, runs):
                if minute in IDLE_MINUTES:
                    share = run.cpu_seconds / run.seconds / len(user.ensemble.pids)
                    b.sheet.add(f"W24 minute {minute}", user.name, 100 * share)
    for user in users:
        b.sheet.add("W24 idle memory", user.name, statistics.mean(map(proportional_bytes, user.ensemble.pids)) / 1e6)


def with_bystander(user: StockClient, bystander: StockClient, workload: str) -> tuple[Run, float]:
    bystander.ask("prepare bystander 3")
    return user.run(workload), bystander.ask("run bystander 3")


def deployment(b: "Bench") -> None:
    title = "1,000 instances start in 20 s, and all watch each other"
    announce_deployment(b, "W25 deployment", title)
    announce_deployment(b, "W25 limited", "the same, limited to one list a second for each")
    restart = "all servers restart under those instances"
    b.sheet.line("W25 restart", f"{restart}: until the last one is back", "s", "less")
    b.sheet.line("W25 restart CPU", f"{restart}: server CPU", "s", "less")
    for name in b.kinds(*KINDS):
        with b.lab.start_three(name) as ensemble, clients(b.lab, [ensemble], background=True) as (instances,):
            deploy(b, "W25 deployment", instances)
            instances.ask(f"prepare {RETURN}")
            seconds, void = b.measure(partial(restart_all, instances))
            b.sheet.add("W25 restart", name, seconds, void)
            b.sheet.add("W25 restart CPU", name, instances.server_seconds(), void)
    for name in b.kinds("zabra"):
        with b.lab.start_three(name, extra=[ADMINISTRATORS]) as ensemble:
            limit_lists(ensemble)
            with clients(b.lab, [ensemble], background=True) as (instances,):
                deploy(b, "W25 limited", instances)


def announce_deployment(b: "Bench", key: str, title: str) -> None:
    b.sheet.line(key, f"{title}: until each knows all", "s", "less")
    b.sheet.line(f"{key} CPU", f"{title}: server CPU", "s", "less")
    b.sheet.line(f"{key} p99", f"{title}: p99 of a bystander", "ms", "less")


def deploy(b: "Bench", key: str, instances: StockClient) -> None:
    with clients(b.lab, [instances.ensemble]) as (bystander,):
        run, p99 = with_bystander(instances, bystander, DEPLOYMENT)
    b.sheet.add(key, instances.name, run.seconds)
    b.sheet.add(f"{key} CPU", instances.name, run.cpu_seconds)
    b.sheet.add(f"{key} p99", instances.name, p99)


def limit_lists(ensemble: Ensemble) -> None:
    command = [str(HOME / "bin" / "zabra"), "limit", "set", "instances", "--server", ensemble.address]
    command += ["--path", "/" + DEPLOYMENT.replace(" ", "-"), "--per-session", "--requests", "1"]
    subprocess.run(command, env=environment(), stdout=subprocess.DEVNULL, check=True)


def restart_all(instances: StockClient) -> float:
    """Returns the seconds from the start of the new processes until all sessions have read."""
    for server in instances.ensemble.servers:
        server.kill()
    start = time.monotonic()
    for server in instances.ensemble.servers:
        server.launch()
    instances.ask(f"run {RETURN}")
    return time.monotonic() - start
