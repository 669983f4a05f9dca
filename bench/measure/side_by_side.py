"""Compares the CPU time of two builds that run at the same time, so that the machine's noise affects both alike."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import contextlib
import os
import statistics
from argparse import Namespace
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from .generator import bench
from .machine import die, say
from .servers import Ensemble, Lab, Server

BUILDS = ("zabra", "baseline")

# For each row: the title, the number of servers, and the generator's workload.
ROWS = {
    "W1": ("setData of 100 B, one server", 1, "write"),
    "W2": ("setData of 100 B, three servers", 3, "write"),
    "W5": ("getData of 100 B, one server", 1, "read"),
}


def compare(options: Namespace, lab: Lab, wanted: list[str]) -> None:
    """Prints a line of the table when its row is measured."""
    cores = sorted(os.sched_getaffinity(0))
    if len(cores) < 2:
        die("--side-by-side needs two cores")
    print("| CPU for an operation | this build, µs | baseline, µs | difference | in single rounds |")
    print("| --- | ---: | ---: | ---: | ---: |")
    for row in wanted:
        title, count, workload = ROWS[row]
        rounds = []
        for turn in range(options.rounds):
            # Each round has new servers, because two JVMs do not compile the same code alike.
            start = lab.start if count == 1 else lab.start_three
            with contextlib.ExitStack() as stack:
                targets = [stack.enter_context(start(name)) for name in (BUILDS[::-1] if turn % 2 else BUILDS)]
                costs = measure(options, targets, workload, cores)
            rounds.append((costs["zabra"], costs["baseline"]))
            say(f"{row}, round {turn + 1}: {costs['zabra']:.2f} µs, baseline {costs['baseline']:.2f} µs")
        print(table_line(title, rounds), flush=True)


def measure(options: Namespace, targets: list[Server | Ensemble], workload: str, cores: list[int]) -> dict[str, float]:
    """Warms up on all cores. Then the servers share the first core, and the generators the last."""
    pids = [pid for target in targets for pid in target.pids]
    for _ in range(2):
        # New sessions make the JVM compile some code again, so one run is not enough.
        load(targets, workload, set(cores), options.warmup * len(pids), 0.5)
    for pid in pids:
        pin(pid, cores[0])
    return load(targets, workload, {cores[-1]}, options.warmup, options.duration)


def load(
    targets: list[Server | Ensemble], workload: str, cores: set[int], warmup: float, duration: float
) -> dict[str, float]:
    """Loads all targets at once. Returns the microseconds of CPU time for an operation, by build."""

    def cost(target: Server | Ensemble) -> float:
        # This pins only the calling thread. The generator inherits its cores.
        os.sched_setaffinity(0, cores)
        run = bench(target, workload, "--warmup", warmup, "--duration", duration)
        if run["errorCount"]:
            die(f"{target.name} answered with errors: {run['errors']}")
        return float(sum(process["cpuMicrosPerOperation"] for process in run["processes"]))

    with ThreadPoolExecutor(len(targets)) as threads:
        return dict(zip([target.name for target in targets], threads.map(cost, targets), strict=True))


def pin(pid: int, core: int) -> None:
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(ProcessLookupError):
            os.sched_setaffinity(int(thread.name), {core})


def table_line(title: str, rounds: list[tuple[float, float]]) -> str:
    """Only two values of the same round can be compared. So the difference is the median of the rounds' differences."""
    differences = [ours / theirs - 1 for ours, theirs in rounds]
    ours, theirs = (statistics.median(costs) for costs in zip(*rounds, strict=True))
    spread = f"{min(differences):+.1%} to {max(differences):+.1%}"
    return f"| {title} | {ours:.2f} | {theirs:.2f} | {statistics.median(differences):+.1%} | {spread} |"
