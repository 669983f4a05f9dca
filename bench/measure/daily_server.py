"""The rows of bench/daily that time a server: each kind of request, each monitor, and the console's export."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import asyncio
import functools
import json
import struct
import urllib.request
from collections.abc import Callable
from typing import Any

from .bystander import session
from .daily_commands import one_pass
from .daily_side import Row, Side
from .daily_state import ANY_VERSION, CLOSE, DELETE, SUBTREE, buffer, write
from .large_tree import CREATE_CONTAINER, CREATE_TTL, KINDS, MULTI, text
from .link import CREATE, GET_CHILDREN, GET_DATA, OPEN_ACL, SET_DATA, request
from .machine import process_seconds

EXISTS, GET_ACL, SET_ACL, SYNC, GET_CHILDREN2, CHECK, CREATE2, REMOVE_WATCHES = 3, 6, 7, 9, 12, 13, 15, 18
CHECK_WATCHES, MULTI_READ, GET_EPHEMERALS, COUNT_BELOW, SET_WATCHES2, ADD_WATCH, WHO_AM_I = (
    17,
    22,
    103,
    104,
    105,
    106,
    107,
)
PATH, NEW = "/marker", "/new"
WORDS = ("srvr", "stat", "mntr", "conf", "cons", "envi", "dirs", "dump", "wchs", "wchc", "wchp", "ruok", "isro")
PAGES = ("monitor", "connections", "server_stats", "watches", "dirs")
CALLS = 200


def multi(operation: int, parts: list[tuple[int, bytes]]) -> bytes:
    body = b"".join(struct.pack(">i?i", kind, False, -1) + text(PATH) + rest for kind, rest in parts)
    return struct.pack(">ii", 1, operation) + body + struct.pack(">i?i", -1, True, -1)


def created(operation: int, kind: str) -> list[bytes]:
    made = request(operation, NEW, buffer(bytes(100)) + OPEN_ACL + KINDS[kind][1])
    return [made, request(DELETE, NEW, ANY_VERSION)]


SET = buffer(bytes(100)) + ANY_VERSION
ANY_WATCH = struct.pack(">i", 3)
WATCHED = struct.pack(">i", 100) + b"".join(text(f"/absent/{n}") for n in range(100))
# For each title: how often the requests are sent, and the requests.
REQUESTS = {
    "exists": (20_000, [request(EXISTS, PATH, b"\0")]),
    "getData": (20_000, [request(GET_DATA, PATH, b"\0")]),
    "getACL": (20_000, [request(GET_ACL, PATH, b"")]),
    "getChildren of 2,000": (500, [request(GET_CHILDREN, SUBTREE, b"\0"), request(GET_CHILDREN2, SUBTREE, b"\0")]),
    "getAllChildrenNumber": (20, [request(COUNT_BELOW, "/app", b"")]),
    "getEphemerals": (20_000, [request(GET_EPHEMERALS, "/", b"")]),
    "whoAmI": (20_000, [struct.pack(">ii", 1, WHO_AM_I)]),
    "sync": (20_000, [request(SYNC, PATH, b"")]),
    "setData": (20_000, [request(SET_DATA, PATH, SET)]),
    "setACL": (20_000, [request(SET_ACL, PATH, OPEN_ACL + ANY_VERSION)]),
    "create, delete": (5_000, [*created(CREATE, "persistent"), *created(CREATE2, "ephemeral")]),
    "the same with containers and TTLs": (
        5_000,
        [*created(CREATE_CONTAINER, "container"), *created(CREATE_TTL, "ttl")],
    ),
    "multi of 20": (2_000, [multi(MULTI, [(CHECK, ANY_VERSION), (SET_DATA, SET)] * 10)]),
    "multi of 20 reads": (2_000, [multi(MULTI_READ, [(GET_DATA, b"\0")] * 20)]),
    "addWatch, checkWatches, removeWatches": (
        5_000,
        [request(ADD_WATCH, PATH, bytes(4)), *(request(op, PATH, ANY_WATCH) for op in (CHECK_WATCHES, REMOVE_WATCHES))],
    ),
    "setWatches of 100": (2_000, [struct.pack(">iiq", 1, SET_WATCHES2, 0) + bytes(4) + WATCHED + bytes(12)]),
}


def server_seconds(work: Callable[[Side], object]) -> Callable[[Side], float]:
    """The first run warms the server up."""

    def measure(side: Side) -> float:
        work(side)
        before = process_seconds(side.server.pid)
        work(side)
        return float(process_seconds(side.server.pid) - before)

    return measure


def send(count: int, requests: list[bytes], side: Side) -> None:
    asyncio.run(write(side.server, requests * count))


async def open_and_close(port: int) -> None:
    for _ in range(CALLS):
        await (await session(port)).ask(struct.pack(">ii", 1, CLOSE))


def ask_word(word: str, side: Side) -> None:
    for _ in range(CALLS):
        side.server.word(word.encode())


def ask_page(page: str, side: Side) -> None:
    for _ in range(CALLS):
        with urllib.request.urlopen(f"http://127.0.0.1:{side.admin_port}/commands/{page}") as answer:
            answer.read()


def console(side: Side, name: str, arguments: dict[str, str]) -> Any:
    origin = f"http://localhost:{side.console_port}"
    headers = {"Origin": origin, "Content-Type": "application/json"}
    call = urllib.request.Request(f"{origin}/api/{name}", json.dumps(arguments).encode(), headers)
    with urllib.request.urlopen(call) as answer:
        return json.load(answer)


def console_export(side: Side) -> float:
    before = process_seconds(side.server.pid)
    piece = console(side, "export", {"path": "/app"})
    while piece["ticket"]:
        piece = console(side, "export-next", {"ticket": piece["ticket"]})
    return float(process_seconds(side.server.pid) - before)


def rows() -> list[Row]:
    works: dict[str, Callable[[Side], object]] = {
        **{f"{count:,} x {title}": functools.partial(send, count, sent) for title, (count, sent) in REQUESTS.items()},
        f"{CALLS} x a session": lambda side: asyncio.run(open_and_close(side.server.port)),
        **{f"{CALLS} x `{word}`": functools.partial(ask_word, word) for word in WORDS},
        **{f"{CALLS} x `/commands/{page}`": functools.partial(ask_page, page) for page in PAGES},
    }
    return [
        Row("the console's export", console_export, "one pass", one_pass, is_limit=True),
        *(Row(title, server_seconds(work), "ZooKeeper", server_seconds(work)) for title, work in works.items()),
    ]
