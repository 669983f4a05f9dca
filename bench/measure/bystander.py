"""A client that sends one request at a time, in a process of its own, so that no other work of the script delays it."""

import asyncio
import contextlib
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
    """Knows when each answer has come, on the monotonic clock, and how long the client has waited for that answer."""

    def __init__(self, pipe: Pipe) -> None:
        self.pipe = pipe

    def waits(self, begin: float, end: float) -> list[float]:
        """The seconds of the waits that touch this time. The method returns after the next answer."""
        self.pipe.send(None)
        answers: list[tuple[float, float]] = self.pipe.recv()
        return [wait for answered, wait in answers if answered >= begin and answered - wait <= end]


async def repeat(port: int, request: bytes, rest_seconds: float, pipe: Pipe) -> None:
    """After a disconnection, the wait lasts until a new session has the answer."""
    answers = []
    connection = await session(port)
    while True:
        asked = time.monotonic()
        while True:
            with contextlib.suppress(OSError):
                if connection.closed.is_set():
                    connection = await session(port)
                if error_of(await connection.ask(request)) == 0:
                    break
            await asyncio.sleep(0.05)
        answers.append((time.monotonic(), time.monotonic() - asked))
        if pipe.poll():
            pipe.recv()
            pipe.send(answers)
        await asyncio.sleep(rest_seconds)


def run(port: int, request: bytes, rest_seconds: float, pipe: Pipe) -> None:
    with contextlib.suppress(KeyboardInterrupt):
        asyncio.run(repeat(port, request, rest_seconds, pipe))


@contextlib.contextmanager
def bystander(port: int, request: bytes, rest_seconds: float) -> Iterator[Bystander]:
    """The block begins after the first answer."""
    processes = multiprocessing.get_context("spawn")
    near, far = processes.Pipe()
    process = processes.Process(target=run, args=(port, request, rest_seconds, far))
    process.start()
    far.close()
    try:
        Bystander(near).waits(0, 0)
        yield Bystander(near)
    finally:
        process.kill()
        process.join()
