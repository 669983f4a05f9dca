"""Fills a server with many small znodes."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import struct
from collections.abc import Iterable

from .bystander import error_of
from .crowd import Connection
from .link import CREATE, OPEN_ACL, create
from .machine import die

MULTI, CREATE_CONTAINER, CREATE_TTL = 14, 19, 21
ZNODES_PER_MULTI = 2_000

# For each kind of znode: the operation, and the bytes behind the ACL. No TTL ends within a day.
KINDS = {
    "persistent": (CREATE, struct.pack(">i", 0)),
    "ephemeral": (CREATE, struct.pack(">i", 1)),
    "container": (CREATE_CONTAINER, struct.pack(">i", 4)),
    "ttl": (CREATE_TTL, struct.pack(">iq", 5, 86_400_000)),
}


def text(value: str) -> bytes:
    return struct.pack(">i", len(value)) + value.encode()


async def succeed(connection: Connection, request: bytes) -> None:
    reply = await connection.ask(request)
    # The first result of a multi that has failed has the type -1.
    if error_of(reply) or (request[4:8] == struct.pack(">i", MULTI) and reply[16:20] == struct.pack(">i", -1)):
        die("the server refuses a request that builds the state")


async def create_all(connection: Connection, kind: str, paths: Iterable[str], data_bytes: int = 0) -> None:
    operation, tail = KINDS[kind]
    head = struct.pack(">i?i", operation, False, -1)
    rest = struct.pack(">i", data_bytes) + bytes(data_bytes) + OPEN_ACL + tail
    parts = b"".join(head + text(path) + rest for path in paths)
    await succeed(connection, struct.pack(">ii", 1, MULTI) + parts + struct.pack(">i?i", -1, True, -1))


async def fill(connection: Connection, kind: str, count: int, data_bytes: int = 0) -> None:
    """The znodes are children of /KIND, and their names come in no order."""
    await succeed(connection, create(f"/{kind}"))
    for first in range(0, count, ZNODES_PER_MULTI):
        numbers = range(first, min(count, first + ZNODES_PER_MULTI))
        await create_all(connection, kind, (f"/{kind}/{n * 2654435761 % 2**32:08x}" for n in numbers), data_bytes)
