"""Runs three servers of etcd, and loads them through gRPC with h2load."""

# The other modules of this package have no types.
# mypy: allow-untyped-calls

import contextlib
import http.client
import re
import shutil
import struct
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from .machine import die, process_seconds
from .servers import Lab, Server, free_ports

Request = tuple[str, bytes]


def version() -> str:
    """Empty if etcd or h2load is not installed."""
    if not shutil.which("etcd") or not shutil.which("h2load"):
        return ""
    return subprocess.run(["etcd", "--version"], capture_output=True, text=True, check=True).stdout.split()[2]


def field(number: int, value: bytes) -> bytes:
    """A field of Protocol Buffers, with less than 16 KiB."""
    size = len(value)
    return bytes([number << 3 | 2, *([size] if size < 128 else [size & 127 | 128, size >> 7])]) + value


def put(key: str, size: int) -> Request:
    return "Put", field(1, key.encode()) + field(2, bytes(size))


def get(key: str, linearizable: bool) -> Request:
    serializable = bytes([7 << 3, 1])
    return "Range", field(1, key.encode()) + (b"" if linearizable else serializable)


def ask(server: Server, path: str) -> str:
    """Empty after an error."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", server.port, timeout=5)) as connection:
        try:
            connection.request("GET", path)
            reply = connection.getresponse()
            return reply.read().decode() if reply.status == http.HTTPStatus.OK else ""
        except (OSError, http.client.HTTPException):
            return ""


@contextlib.contextmanager
def three_servers(lab: Lab) -> Iterator[list[Server]]:
    ports = free_ports(6)
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    cluster = ",".join(f"s{i}={urls[3 + i]}" for i in range(3))
    with tempfile.TemporaryDirectory(dir=lab.options.directory) as home:
        servers = []
        try:
            for i in range(3):
                directory = Path(home) / str(i)
                directory.mkdir()
                command = ["etcd", "--name", f"s{i}", "--initial-cluster", cluster]
                command += ["--listen-client-urls", urls[i], "--advertise-client-urls", urls[i]]
                command += ["--listen-peer-urls", urls[3 + i], "--initial-advertise-peer-urls", urls[3 + i]]
                servers.append(Server("etcd", command, ports[i], directory).launch())
            lab.made += servers
            leader(servers)
            yield servers
        finally:
            for server in servers:
                server.kill()


def leader(servers: list[Server]) -> Server:
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        for server in servers:
            if "\netcd_server_is_leader 1" in ask(server, "/metrics"):
                return server
        time.sleep(0.1)
    raise SystemExit("bench/compare: no server of etcd leads")


@dataclass
class Load:
    """The result of one run."""

    per_second: float
    cpu_micros: float
    latency_micros: list[int]

    def percentile(self, share: float) -> int:
        return self.latency_micros[int(share * len(self.latency_micros))]


def load(servers: list[Server], request: Request, connections: int, outstanding: int, seconds: int) -> Load:
    """Spreads the connections over the servers."""
    method, message = request
    cpu = sum(process_seconds(server.pid) for server in servers)
    failed = failures(servers)
    runs = []
    for i, server in enumerate(servers):
        (server.directory / "body").write_bytes(struct.pack(">BI", 0, len(message)) + message)
        (server.directory / "times").unlink(missing_ok=True)
        share = len(range(i, connections, len(servers)))
        command = ["h2load", "-c", str(share), "-m", str(outstanding), "-D", str(seconds)]
        command += ["--data=body", "--log-file=times", "-H", "content-type: application/grpc", "-H", "te: trailers"]
        command.append(f"http://127.0.0.1:{server.port}/etcdserverpb.KV/{method}")
        runs.append(subprocess.Popen(command, cwd=server.directory, stdout=subprocess.DEVNULL))
    for run in runs:
        run.wait()
    cpu = sum(process_seconds(server.pid) for server in servers) - cpu
    # At its end h2load cancels the requests in flight, and etcd counts them as failures.
    time.sleep(0.5)
    if failures(servers) - failed > connections * outstanding:
        die(f"etcd has refused requests of the kind {method}")
    lines = [line.split() for server in servers for line in (server.directory / "times").read_text().splitlines()]
    micros = sorted(int(line[2]) for line in lines if line[1] == "200")
    return Load(len(micros) / seconds, cpu * 1e6 / len(micros), micros)


def failures(servers: list[Server]) -> float:
    """From the servers' metrics, because h2load does not read the status of gRPC."""
    pattern = re.compile(r'^grpc_server_handled_total{grpc_code="(?!OK").* (\S+)$', re.MULTILINE)
    return sum(float(count) for server in servers for count in pattern.findall(ask(server, "/metrics")))
