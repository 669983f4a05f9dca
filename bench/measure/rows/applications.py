"""W23: what Kafka sees of three servers."""

# The other modules of this package have no types.
# mypy: allow-untyped-calls

import re
import subprocess
import tempfile
import time
from pathlib import Path
from typing import TYPE_CHECKING

from ..machine import die, fetch
from ..servers import Ensemble, Server, free_ports
from .rates import warm

if TYPE_CHECKING:
    from . import Bench

PARTITIONS = 5000
TIMEOUT_SECONDS = 300


def applications(b: "Bench") -> None:
    kafka_creates = f"Kafka creates {PARTITIONS:,} partitions"
    b.sheet.line("W23 znodes", f"{kafka_creates}: its controller writes their znodes", "ms", "less")
    b.sheet.line("W23 topic", f"{kafka_creates}: until kafka-topics returns", "ms", "less")
    for name in b.kinds("zabra", "reference"):
        with b.lab.start_three(name) as ensemble:
            warm(b, ensemble)
            (znodes, topic), void = b.measure(lambda: kafka(b.lab.java, ensemble))
            b.sheet.add("W23 znodes", name, znodes, void)
            b.sheet.add("W23 topic", name, topic, void)


def kafka(java: Path, ensemble: Ensemble) -> tuple[float, float]:
    """Milliseconds from the topic's first znode to its last, and to the end of the command."""
    run = [str(java / "bin" / "java"), "-Xmx1g", "-cp", f"{fetch('kafka', java)}/*"]
    address = f"127.0.0.1:{free_ports(1)[0]}"
    create = [*run, "org.apache.kafka.tools.TopicCommand", "--bootstrap-server", address, "--create"]
    leader = ensemble.leader()
    with tempfile.TemporaryDirectory(dir=leader.directory) as directory:
        config = Path(directory) / "server.properties"
        config.write_text(
            f"broker.id=1\nlisteners=PLAINTEXT://{address}\n"
            f"log.dirs={directory}/logs\nzookeeper.connect={ensemble.address}\n"
        )
        # By default the command gives up after 30 s.
        tool = Path(directory) / "tool.properties"
        tool.write_text(f"request.timeout.ms={TIMEOUT_SECONDS}000\ndefault.api.timeout.ms={TIMEOUT_SECONDS}000\n")
        create += ["--command-config", str(tool)]
        with subprocess.Popen([*run, "kafka.Kafka", str(config)], stderr=subprocess.DEVNULL) as broker:
            try:
                first = [*create, "--topic", "first", "--partitions", "500"]
                subprocess.run(first, capture_output=True, timeout=TIMEOUT_SECONDS, check=True)
                return create_topic([*create, "--topic", "large", "--partitions", str(PARTITIONS)], leader)
            finally:
                broker.kill()


def create_topic(command: list[str], leader: Server) -> tuple[float, float]:
    before = znode_count(leader)
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as tool:
        begun = await_znodes(leader, before + 1)
        # Each partition has a znode, and one for its state.
        written = await_znodes(leader, before + 2 * PARTITIONS)
        output = tool.communicate(timeout=TIMEOUT_SECONDS)[0]
        ended = time.monotonic()
    if tool.returncode != 0:
        die(f"Kafka cannot create the topic:\n{output[-3000:]}")
    return (written - begun) * 1e3, (ended - begun) * 1e3


def znode_count(server: Server) -> int:
    found = re.search(r"Node count: (\d+)", server.word(b"srvr"))
    return int(found.group(1)) if found else 0


def await_znodes(server: Server, count: int) -> float:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while znode_count(server) < count:
        if time.monotonic() > deadline:
            die(f"Kafka has not written its znodes to {server.name}")
        time.sleep(0.02)
    return time.monotonic()
