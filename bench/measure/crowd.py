"""Many cheap clients in one thread, which give up and try again as ZooKeeper's Java client does."""

import asyncio
import contextlib
import random
import ssl
import struct
import time
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field

EVENT_XID, PING_XID = -1, -2
# A connection drops the reply to a request with this xid.
UNAWAITED_XID = 2
PING = struct.pack(">ii", PING_XID, 11)
EXISTS_ROOT = struct.pack(">iii", 1, 3, 1) + b"/\0"
# The Java client divides the session timeout by the number of servers for one attempt.
ATTEMPTS_PER_TIMEOUT = 3
PAUSE_SECONDS_MAX = 1.0
KEPT_BYTES = 64


class Connection(asyncio.Protocol):
    """Sends one request at a time, and keeps only the start of each frame."""

    def __init__(self) -> None:
        # The start of the frame that is arriving, and how many of its bytes are missing.
        self.start, self.missing = b"", 0
        self.reply: asyncio.Future[bytes] | None = None
        self.has_session = False
        self.heard = time.monotonic()
        self.event = asyncio.Event()
        self.closed = asyncio.Event()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport

    def data_received(self, data: bytes) -> None:
        rest = memoryview(data)
        while rest:
            count = min(len(rest), self.missing or 4 - len(self.start))
            self.start += rest[: min(count, KEPT_BYTES - len(self.start))]
            rest = rest[count:]
            if self.missing:
                self.missing -= count
                if not self.missing:
                    self.take(self.start[4:])
                    self.start = b""
            elif len(self.start) == 4:
                self.missing = int.from_bytes(self.start, "big")

    def take(self, frame: bytes) -> None:
        self.heard = time.monotonic()
        xid = int.from_bytes(frame[:4], "big", signed=True) if self.has_session else 0
        self.has_session = True
        if xid == EVENT_XID:
            self.event.set()
        elif xid == UNAWAITED_XID:
            return
        elif self.reply and not self.reply.done() and (xid != PING_XID or self.asked == PING):
            self.reply.set_result(frame)

    def connection_lost(self, exc: Exception | None) -> None:
        self.closed.set()
        if self.reply and not self.reply.done():
            self.reply.set_exception(ConnectionError())

    async def ask(self, request: bytes) -> bytes:
        if self.closed.is_set():
            raise ConnectionError()
        self.reply, self.asked = asyncio.get_running_loop().create_future(), request
        self.send(request)
        return await self.reply

    def send(self, request: bytes) -> None:
        self.transport.write(len(request).to_bytes(4, "big") + request)


@dataclass
class Client:
    """Keeps a session, and asks for a new one if that one expires."""

    ports: Sequence[int]
    tls: ssl.SSLContext | None
    timeout_seconds: float
    request: bytes = PING
    # None for a third of the timeout.
    rest_seconds: float | None = None
    host: str = "127.0.0.1"
    # The client's own address; None for any.
    own_host: str | None = None
    session: bytes = bytes(8)
    password: bytes = bytes(16)
    connected: bool = False
    disconnections: int = 0
    expiries: int = 0
    longest_seconds: float = 0.0
    turn: int = field(default_factory=lambda: random.randrange(1000))

    @property
    def port(self) -> int:
        """The port of its last attempt."""
        return self.ports[self.turn % len(self.ports)]

    async def run(self) -> None:
        while True:
            await asyncio.sleep(random.random() * PAUSE_SECONDS_MAX)
            self.turn += 1
            connection = Connection()
            try:
                await asyncio.wait_for(self.connect(connection), self.timeout_seconds / ATTEMPTS_PER_TIMEOUT)
                await self.work(connection)
            except (OSError, asyncio.TimeoutError):
                self.disconnections += self.connected
                self.connected = False
            finally:
                if hasattr(connection, "transport"):
                    connection.transport.abort()

    async def connect(self, connection: Connection) -> None:
        own = (self.own_host, 0) if self.own_host else None
        loop = asyncio.get_running_loop()
        await loop.create_connection(lambda: connection, self.host, self.port, ssl=self.tls, local_addr=own)
        head = struct.pack(">iqi", 0, 0, int(self.timeout_seconds * 1000))
        response = await connection.ask(head + self.session + struct.pack(">i", 16) + self.password + b"\0")
        granted_millis, self.session, self.password = struct.unpack(">4xi8s4x16s", response[:36])
        if granted_millis <= 0:
            self.expiries += 1
            self.session = bytes(8)
            raise ConnectionError()
        self.connected = True

    async def work(self, connection: Connection) -> None:
        rest = self.rest_seconds or self.timeout_seconds / 3
        while True:
            with contextlib.suppress(asyncio.TimeoutError):
                await asyncio.wait_for(connection.closed.wait(), rest)
            asked = time.monotonic()
            try:
                await asyncio.wait_for(connection.ask(self.request), self.timeout_seconds * 2 / 3 - rest)
            finally:
                self.longest_seconds = max(self.longest_seconds, time.monotonic() - asked)


@contextlib.asynccontextmanager
async def running(clients: Sequence[Client]) -> AsyncIterator[None]:
    """The clients arrive within a second."""
    tasks = [asyncio.create_task(client.run()) for client in clients]
    try:
        yield
    finally:
        # In Python 3.10 and 3.11, wait_for swallows a cancellation that meets its result.
        while not all(task.done() for task in tasks):
            for task in tasks:
                task.cancel()
            await asyncio.wait(tasks, timeout=1)


async def await_all(clients: Sequence[Client], limit_seconds: float) -> float:
    """Returns the seconds until all are connected, or the limit."""
    begin = time.monotonic()
    while not all(client.connected for client in clients) and time.monotonic() - begin < limit_seconds:
        await asyncio.sleep(0.02)
    return time.monotonic() - begin
