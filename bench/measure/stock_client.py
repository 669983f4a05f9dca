"""Runs workloads through ZooKeeper's own Java client, in a process that stays warm between runs."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import contextlib
import functools
import subprocess
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from .machine import BENCH, HOME, die, fetch, process_seconds
from .servers import Ensemble, Lab

SOURCES = HOME / "tests/zabra-interop/src/test/java/zabra/interop/workload"
MAX_BUFFER = f"-Djute.maxbuffer={4 << 20}"


@dataclass(frozen=True)
class Run:
    """`cpu_seconds` is the sum of all servers."""

    operations: float
    seconds: float
    cpu_seconds: float

    @property
    def rate(self) -> float:
        return self.operations / self.seconds

    @property
    def cpu_millis_each(self) -> float:
        return self.cpu_seconds * 1e3 / self.operations


@functools.cache
def class_path(java: Path) -> str:
    jars, classes = f"{fetch('reference', java)}/*", BENCH / "target" / "workloads"
    sources = [str(source) for source in SOURCES.glob("*.java")]
    subprocess.run([str(java / "bin" / "javac"), "-nowarn", "-cp", jars, "-d", str(classes), *sources], check=True)
    return f"{classes}:{jars}"


class StockClient:
    """A workload is a name and a size, as WorkloadRunner.java takes them."""

    def __init__(self, lab: Lab, ensemble: Ensemble, background: bool) -> None:
        self.ensemble, self.name = ensemble, ensemble.name
        self.log = ensemble.servers[0].directory / "client.log"
        # Hundreds of client threads would otherwise keep the few threads of the servers from the shared cores.
        command = ["nice", "-n", "19"] if background else []
        command += [str(lab.java / "bin" / "java"), "-Xmx2g", "-XX:+UseParallelGC", MAX_BUFFER]
        command += ["-cp", class_path(lab.java), "zabra.interop.workload.WorkloadRunner", ensemble.address]
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True
            )
        lab.made.append(self)

    @property
    def pids(self) -> list[int]:
        return [self.process.pid] if self.process.poll() is None else []

    def ask(self, line: str) -> float:
        assert self.process.stdin and self.process.stdout
        print(line, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        if not answer:
            die(f"'{line}' failed against {self.name}:\n{self.log.read_text()[-3000:]}")
        return float(answer)

    def run(self, workload: str) -> Run:
        self.ask(f"prepare {workload}")
        cpu, start = self.server_seconds(), time.monotonic()
        operations = self.ask(f"run {workload}")
        return Run(operations, time.monotonic() - start, self.server_seconds() - cpu)

    def server_seconds(self) -> float:
        return float(sum(process_seconds(pid) for pid in self.ensemble.pids))

    def close(self) -> None:
        self.process.kill()
        self.process.communicate()


@contextlib.contextmanager
def clients(lab: Lab, ensembles: Sequence[Ensemble], background: bool = False) -> Iterator[list[StockClient]]:
    """One process for each ensemble."""
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(contextlib.closing(StockClient(lab, each, background))) for each in ensembles]
