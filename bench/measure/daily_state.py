"""Makes the tree and the files on which bench/daily runs the commands."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import asyncio
import json
import random
import shutil
import struct
import time
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from .bystander import session
from .crowd import UNAWAITED_XID, Connection
from .large_tree import succeed, text
from .link import CREATE, OPEN_ACL, SET_DATA, create, request
from .machine import die
from .servers import Lab, Server

DELETE, CLOSE = 2, -11
PER_SUBTREE = 2_000
IN_FLIGHT = 1_000
SUBTREE = "/app/shard-1"
ANY_VERSION = struct.pack(">i", -1)
LOCAL_ACL = struct.pack(">ii", 1, 31) + text("ip") + text("127.0.0.0/8")
NO_SNAPSHOT = "snapCount=100000000"


@dataclass(frozen=True)
class State:
    """`log` has one create for each znode. `snapshot` follows that log, and then a tenth of the znodes change."""

    data: Path
    log: Path
    snapshot: Path
    # The last transaction before the changes.
    before_changes: str
    changed: str
    deleted: str


def buffer(data: bytes) -> bytes:
    return struct.pack(">i", len(data)) + data


async def send_all(connection: Connection, requests: Iterable[bytes]) -> None:
    """Keeps many requests in flight, and checks a sample of the replies."""
    waiting = list(requests)
    for first in range(0, len(waiting), IN_FLIGHT):
        *rest, last = waiting[first : first + IN_FLIGHT]
        xid = struct.pack(">i", UNAWAITED_XID)
        connection.transport.write(b"".join(buffer(xid + each[4:]) for each in rest))
        await succeed(connection, last)


def value(dice: random.Random) -> bytes:
    """Two of three values are JSON, and the others are binary. The mean is about 100 bytes."""
    if dice.random() < 1 / 3:
        return dice.randbytes(dice.randrange(20, 180))
    fields = {"host": f"node-{dice.randrange(9999)}.example.com", "port": dice.randrange(65536)}
    return json.dumps({**fields, "tags": ["é" * dice.randrange(2), dice.randbytes(dice.randrange(30)).hex()]}).encode()


async def write(server: Server, requests: Iterable[bytes]) -> None:
    connection = await session(server.port)
    await send_all(connection, requests)
    await connection.ask(struct.pack(">ii", 1, CLOSE))


def start_with(lab: Lab, kind: str, data: Path, lines: Iterable[str] = (), flags: Iterable[str] = ()) -> Server:
    """Starts a server on a copy of the data."""
    server: Server = lab.make(kind, extra=list(lines), jvm=list(flags))
    shutil.copytree(data, server.directory / "data", dirs_exist_ok=True)
    server.launch()
    return server


def go_on(lab: Lab, data: Path, requests: Iterable[bytes], snapshot: bool = False) -> None:
    """Lets a server add the requests to the files, and then perhaps a snapshot."""
    with start_with(lab, "zabra", data, ["snapCount=2" if snapshot else NO_SNAPSHOT]) as server:
        before = server.snapshots()
        asyncio.run(write(server, requests))
        deadline = time.monotonic() + 120
        while snapshot and not [name for name in server.snapshots() if name not in before and name.count(".") == 1]:
            if time.monotonic() > deadline:
                die("the server writes no snapshot")
            time.sleep(0.2)
        server.stop()
        shutil.copytree(server.directory / "data" / "version-2", data / "version-2", dirs_exist_ok=True)


def zxid_of(file: Path) -> int:
    return int(file.name.split(".")[1], 16)


def make(lab: Lab, data: Path, znodes: int, seed: int) -> State:
    """One znode in a hundred has an ACL for the loopback network. The names come in no order."""
    dice = random.Random(seed)
    subtrees = [f"/app/shard-{n}" for n in range(znodes // PER_SUBTREE)]
    paths = [f"{subtrees[n % len(subtrees)]}/item-{dice.getrandbits(48):012x}" for n in range(znodes)]
    creates = [create(path) for path in ["/app", *subtrees]]
    for path in paths:
        acl = LOCAL_ACL if dice.random() < 0.01 else OPEN_ACL
        creates.append(request(CREATE, path, buffer(value(dice)) + acl + bytes(4)))
    data.mkdir()
    go_on(lab, data, creates)
    log = min(data.glob("version-2/log.*"), key=zxid_of)
    go_on(lab, data, [create("/marker")], snapshot=True)
    snapshot = max(data.glob("version-2/snapshot.*"), key=zxid_of)
    changed, deleted = [path for path in paths if path.startswith(f"{SUBTREE}/")][:2]
    updated = [changed, *dice.sample(paths, znodes // 10)]
    changes = [request(SET_DATA, path, buffer(value(dice)) + ANY_VERSION) for path in updated]
    go_on(lab, data, [*changes, request(DELETE, deleted, ANY_VERSION)])
    return State(data, log, snapshot, hex(zxid_of(snapshot)), changed, deleted)
