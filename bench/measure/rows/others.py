"""W18: etcd and the limit, in the rows that they have an equivalent for."""

# The other modules of this package have no types.
# mypy: allow-untyped-calls

import math
from typing import TYPE_CHECKING

from .. import etcd
from ..machine import say
from ..servers import Server
from .rates import LARGE, LINEARIZABLE, LOCAL, ONE, SMALL, announce_three, p50, rate

if TYPE_CHECKING:
    from . import Bench


def etcd_and_limit(b: "Bench") -> None:
    announce_three(b)
    if b.kinds("limit"):
        with b.lab.start("limit") as server:
            for _ in b.steady_rounds([server], SMALL, LARGE, ONE, LOCAL):
                limit_round(b, server)
    if b.kinds("etcd") and not etcd.version():
        say("etcd is left out: it needs etcd and h2load, from Debian's etcd-server and nghttp2-client")
    elif b.kinds("etcd"):
        with etcd.three_servers(b.lab) as servers:
            etcd_rounds(b, servers)


def limit_round(b: "Bench", server: Server) -> None:
    rate(b, server, SMALL, "write")
    rate(b, server, LARGE, "write", 1000)
    rate(b, server, LOCAL, "read")
    # A follower's answer is one round trip more.
    (write, void), (read, void_read) = p50(b, server, "write"), p50(b, server, "read")
    b.sheet.add(ONE, "limit", write + read, void or void_read)


def etcd_rounds(b: "Bench", servers: list[Server]) -> None:
    seconds = math.ceil(b.options.duration)
    # Reads come first: after a burst of writes, etcd 3.4 copies a large buffer for each.
    etcd.load(servers[:1], etcd.put("read", 100), 1, 1, 1)
    for _ in b.steady_rounds([servers], LOCAL, LINEARIZABLE):
        etcd_rate(b, servers, LOCAL, etcd.get("read", linearizable=False), seconds)
        etcd_rate(b, servers, LINEARIZABLE, etcd.get("read", linearizable=True), seconds)
    for _ in b.steady_rounds([servers], SMALL, LARGE, ONE):
        etcd_rate(b, servers, SMALL, etcd.put("small", 100), seconds)
        etcd_rate(b, servers, LARGE, etcd.put("large", 1000), seconds)
        run, void = b.measure(lambda: etcd.load([etcd.leader(servers)], etcd.put("small", 100), 1, 1, seconds))
        b.sheet.add(ONE, "etcd", run.percentile(0.5), void)


def etcd_rate(b: "Bench", servers: list[Server], key: str, request: etcd.Request, seconds: int) -> None:
    run, void = b.measure(lambda: etcd.load(servers, request, 64, 16, seconds))
    b.sheet.add(key, "etcd", run.per_second, void)
    b.sheet.add(key + " CPU", "etcd", run.cpu_micros, void)
    b.sheet.add(key + " p99", "etcd", run.percentile(0.99), void)
