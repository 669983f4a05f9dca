"""A client that sends one request at a time, in a process of its own, so that no other work of the script delays it."""

import asyncio
import contextlib
import math
import multiprocessing
import time
from collections.abc import Iterator
from multiprocessing.connection import Connection as Pipe

from .crowd import Client, Connection

SESSION_SECONDS = 40


async def session(port: int, timeout_seconds: float = SESSION_SECONDS) -> Connection:
    connection = Connection()
    await Client([port], None, timeout_seconds).connect(connection)
    return connection


def error_of(reply: bytes) -> int:
    return int.from_bytes(reply[12:16], "big", signed=True)


class Bystander:
    """Knows when the client has sent each request and got each answer, on the monotonic clock."""

    def __init__(self, pipe: Pipe) -> None:
        self.pipe = pipe

    def requests(self) -> list[list[float]]:
        """Both times of each request. The last request may have no answer yet."""
        self.pipe.send(None)
        requests: list[list[float]] = self.pipe.recv()
        return requests

    def rate(self, begin: float, end: float) -> float:
        """The answers in a second."""
        return sum(begin <= answered <= end for _, answered in self.requests()) / (end - begin)

    def longest_millis(self, begin: float, end: float) -> float:
        """The longest wait that touches this time. A wait that has not ended counts up to the end."""
        waits = [(asked, end if answered == math.inf else answered) for asked, answered in self.requests()]
        return 1000 * max(answered - asked for asked, answered in waits if answered >= begin and asked <= end)


async def repeat(port: int, request: bytes, rest_seconds: float, pipe: Pipe) -> None:
    """After a disconnection, the wait lasts until a new session has the answer."""
    requests: list[list[float]] = []

    def report() -> None:
        pipe.recv()
        pipe.send(requests)

    connection = await session(port)
    asyncio.get_running_loop().add_reader(pipe.fileno(), report)
    while True:
        requests.append([time.monotonic(), math.inf])
        while True:
            with contextlib.suppress(OSError):
                if connection.closed.is_set():
                    connection = await session(port)
                if error_of(await connection.ask(request)) == 0:
                    break
            await asyncio.sleep(0.05)
        requests[-1][1] = time.monotonic()
        await asyncio.sleep(rest_seconds)


def run(port: int, request: bytes, rest_seconds: float, pipe: Pipe) -> None:
    with contextlib.suppress(KeyboardInterrupt):
        asyncio.run(repeat(port, request, rest_seconds, pipe))


@contextlib.contextmanager
def bystander(port: int, request: bytes, rest_seconds: float) -> Iterator[Bystander]:
    """The block begins when the client has its session."""
    processes = multiprocessing.get_context("spawn")
    near, far = processes.Pipe()
    process = processes.Process(target=run, args=(port, request, rest_seconds, far))
    process.start()
    far.close()
    try:
        Bystander(near).requests()
        yield Bystander(near)
    finally:
        process.kill()
        process.join()
