"""W22: three servers whose syncs take 2 ms longer, and whose round trips take 1 ms longer."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import contextlib
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from ..machine import BENCH, die, say
from ..servers import Server
from .rates import THREE, announce, p50, rate, warm

if TYPE_CHECKING:
    from . import Bench

SYNC_MILLIS = 2
ONE_WAY_MICROS = 500
DEVICE = "zabra-bench"


class Cloud:
    """Packets for `host` come back to this machine with a delay. RFC 2544 reserves the addresses for benchmarks."""

    own, host = "198.18.0.1", "198.18.0.2"

    def __init__(self, delay_pid: int) -> None:
        self.pids = [delay_pid]
        self.slow_sync = compiled("slow-sync", "-shared", "-fPIC")

    def adopt(self, server: Server) -> None:
        server.host = self.host
        server.env["LD_PRELOAD"] = str(self.slow_sync)
        (server.directory / "sync-delay").write_bytes(bytes(SYNC_MILLIS))


def compiled(name: str, *flags: str) -> Path:
    output: Path = BENCH / "target" / name
    subprocess.run(["cc", "-O2", *flags, "-o", output, BENCH / f"{name}.c"], check=True)
    return output


@contextlib.contextmanager
def delays(b: "Bench") -> Iterator[Cloud]:
    with subprocess.Popen([compiled("slow-network"), DEVICE, str(ONE_WAY_MICROS)], stdout=subprocess.PIPE) as delay:
        made = Cloud(delay.pid)
        b.lab.made.append(made)
        try:
            if not delay.stdout or not delay.stdout.readline():
                die(f"cannot create the network device {DEVICE}")
            subprocess.run(["ip", "address", "add", made.own, "peer", made.host, "dev", DEVICE], check=True)
            subprocess.run(["ip", "link", "set", DEVICE, "mtu", "9000", "txqueuelen", "10000", "up"], check=True)
            yield made
        finally:
            b.lab.made.remove(made)
            delay.kill()


def cloud(b: "Bench") -> None:
    if os.geteuid() != 0:
        say("W22 is left out: it needs root for a network device")
        return
    announce(b, "W22 setData", "as in a cloud: setData 64×16, 100 B")
    b.sheet.line("W22 one", "as in a cloud: one write at a time: p50", "µs", "less")
    b.sheet.line("W22 follower", "as in a cloud: one write at a time, at a follower: p50", "µs", "less")
    with delays(b) as made, b.ensembles(*THREE, cloud=made) as ensembles:
        for ensemble in ensembles:
            warm(b, ensemble)
        for ensemble in b.steady_rounds(ensembles, "W22 setData", "W22 one", "W22 follower"):
            rate(b, ensemble, "W22 setData", "write")
            b.sheet.add("W22 one", ensemble.name, *p50(b, ensemble.leader(), "write"))
            b.sheet.add("W22 follower", ensemble.name, *p50(b, ensemble.follower(), "write"))
