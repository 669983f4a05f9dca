"""Servers behind a slow link, and clients that read a large znode over it."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import asyncio
import contextlib
import os
import struct
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass

from .crowd import PING, Client, Connection
from .machine import die
from .servers import Server

# RFC 2544 reserves these addresses for benchmarks.
OWN, HOST = "198.18.1.1", "198.18.1.2"
NAMESPACE = f"zabra-{os.getpid()}"
PORT, SECURE_PORT = 2181, 2281
CREATE, GET_DATA, SET_DATA, GET_CHILDREN = 1, 4, 5, 8
OPEN_ACL = struct.pack(">iii5si6s", 1, 31, 5, b"world", 6, b"anyone")


def request(operation: int, path: str, rest: bytes, xid: int = 1) -> bytes:
    return struct.pack(">iii", xid, operation, len(path)) + path.encode() + rest


def create(path: str, flags: int = 0) -> bytes:
    return request(CREATE, path, bytes(4) + OPEN_ACL + struct.pack(">i", flags))


@contextlib.contextmanager
def namespace() -> Iterator[None]:
    """A network for the server, whose packets to the clients pass the device `out`."""
    subprocess.run(["ip", "netns", "add", NAMESPACE], check=True)
    try:
        for line in [
            f"link add {NAMESPACE} type veth peer name out netns {NAMESPACE}",
            f"address add {OWN} peer {HOST} dev {NAMESPACE}",
            f"link set {NAMESPACE} up",
            f"-n {NAMESPACE} address add {HOST} peer {OWN} dev out",
            f"-n {NAMESPACE} link set out up",
            f"-n {NAMESPACE} link set lo up",
        ]:
            subprocess.run(["ip", *line.split()], check=True)
        yield
    finally:
        # The kernel would delete the device later, and the next namespace needs its name.
        subprocess.run(["ip", "link", "delete", NAMESPACE], check=False)
        subprocess.run(["ip", "netns", "delete", NAMESPACE], check=False)


def limit_link(megabits: int) -> None:
    line = f"tc -n {NAMESPACE} qdisc replace dev out root tbf rate {megabits}mbit burst 128kb latency 50ms"
    subprocess.run(line.split(), check=True)


def limit_clients(count: int, megabits: float) -> list[str]:
    """Replaces the server's limit by one for each client, and returns the clients' addresses."""
    addresses = [f"198.18.{2 + n // 250}.{1 + n % 250}" for n in range(count)]
    shaping = ["qdisc replace dev out root handle 1: htb"]
    for n, address in enumerate(addresses, 1):
        subprocess.run(["ip", "address", "replace", address, "dev", NAMESPACE], check=True)
        shaping.append(f"class replace dev out parent 1: classid 1:{n} htb rate {megabits}mbit quantum 1500")
        shaping.append(f"filter add dev out parent 1: prio 1 protocol ip u32 match ip dst {address} flowid 1:{n}")
    subprocess.run(["ip", "-n", NAMESPACE, "route", "replace", "default", "via", OWN], check=True)
    subprocess.run(["tc", "-n", NAMESPACE, "-batch", "-"], input="\n".join(shaping) + "\n", text=True, check=True)
    return addresses


@dataclass
class Watcher(Client):
    """Reads with a watch. After the event, it reads until it has the new reply."""

    watches: bool = False
    has_news: bool = False
    served: bool = False

    async def work(self, connection: Connection) -> None:
        tasks = [asyncio.create_task(each) for each in (self.read(connection), self.listen(connection))]
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_EXCEPTION)
            done.pop().result()
        finally:
            for task in tasks:
                task.cancel()

    async def read(self, connection: Connection) -> None:
        if not self.watches:
            await connection.ask(self.request)
            self.watches = True
            await connection.event.wait()
        if not self.served:
            await connection.ask(self.request)
            self.served = True

    async def listen(self, connection: Connection) -> None:
        pinged = time.monotonic()
        while not connection.closed.is_set():
            now = time.monotonic()
            if now >= pinged + self.timeout_seconds / 3:
                connection.send(PING)
                pinged = now
            patience = connection.heard + self.timeout_seconds * 2 / 3 - now
            if patience <= 0:
                break
            await asyncio.sleep(min(patience, pinged + self.timeout_seconds / 3 - now))
        raise ConnectionError()


def move_behind_link(server: Server) -> Server:
    server.command = ["ip", "netns", "exec", NAMESPACE, *server.command]
    server.host = HOST
    return server


async def write(port: int, *requests: bytes) -> None:
    connection = Connection()
    await Client([port], None, 30, host=HOST).connect(connection)
    for each in requests:
        if (await connection.ask(each))[12:16] != bytes(4):
            die("the server refuses a write")
    connection.transport.close()


def set_data(path: str, size: int) -> bytes:
    return request(SET_DATA, path, struct.pack(">i", size) + os.urandom(size) + struct.pack(">i", -1))
