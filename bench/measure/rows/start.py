"""W14: how soon an empty server answers, and what it takes when nobody asks it anything."""

import shutil
import time

from ..generator import crowd, first_reply
from ..machine import process_seconds, resident_bytes

SESSIONS = 10_000

# Compilers come to rest, then two pings of each session are counted.
SETTLE_SECONDS = 27
IDLE_SECONDS = 27


# A server frees what only its start needed.
START_SECONDS = 20

# With this flag the launcher does not use the AOT cache.
NO_CACHE = ["-Xshare:auto"]


def start(b):
    for key, how in (("W14", ""), ("W14 plain", ", without the AOT cache")):
        b.sheet.line(f"{key} first", f"from exec to the first reply, empty{how}", "s", "less")
        b.sheet.line(f"{key} resident", f"resident, started and idle{how}", "MB", "less")
    b.sheet.line("W14 cpu", f"CPU with {SESSIONS:,} idle sessions", "% of a core", "less")
    b.sheet.line("W14 session", "resident, per idle session", "KB", "less")
    runs = [(name, ["W14"], []) for name in b.kinds("zabra")]
    runs += [(name, ["W14 plain"], NO_CACHE) for name in b.kinds("zabra")]
    runs += [(name, ["W14", "W14 plain"], []) for name in b.kinds("reference")]
    empty(b, [(b.lab.make(name, jvm=flags), keys) for name, keys, flags in runs])
    for name in b.kinds("zabra", "reference", "limit"):
        with b.lab.start(name) as server:
            idle(b, server)


def empty(b, runs):
    """Starts the servers one after the other, and lets them all rest together."""
    try:
        for server, keys in runs:
            seconds, void = b.measure(lambda: first_reply_again(server))
            for key in keys:
                b.sheet.add(f"{key} first", server.name, seconds, void)
            time.sleep(1)
        time.sleep(START_SECONDS)
        for server, keys in runs:
            for key in keys:
                b.sheet.add(f"{key} resident", server.name, resident_bytes(server.pid) / 1e6)
    finally:
        for server, _ in runs:
            if server.process:
                server.stop()
            shutil.rmtree(server.directory, ignore_errors=True)


def first_reply_again(server):
    if server.pids:
        server.stop()
        shutil.rmtree(server.directory / "data")
        (server.directory / "data").mkdir()
    return first_reply(server)


def idle(b, server):
    seen = {}

    def watch():
        time.sleep(SETTLE_SECONDS)
        seen["after"] = resident_bytes(server.pid)
        used, begun = process_seconds(server.pid), time.monotonic()
        time.sleep(IDLE_SECONDS)
        seen["cpu"] = (process_seconds(server.pid) - used) / (time.monotonic() - begun)

    found, void = b.measure(
        lambda: crowd(
            *(server, "idle", "--sessions", SESSIONS, "--session-timeout", 40),
            empty=lambda: seen.update(before=resident_bytes(server.pid)),
            idle=watch,
        )
    )
    if found:
        b.sheet.add("W14 cpu", server.name, seen["cpu"] * 100, void)
        if server.name == "limit":
            # It keeps no sessions.
            return
        each = (seen["after"] - seen["before"]) / SESSIONS / 1e3
        b.sheet.add("W14 session", server.name, each, None)
