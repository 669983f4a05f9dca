"""W17: linearizable reads beside local ones. W18: etcd in the rows that it has an equivalent for."""

# The other modules of this package have no types.
# mypy: allow-untyped-calls

import math
from typing import TYPE_CHECKING

from .. import etcd
from ..generator import bench
from ..machine import say
from ..servers import Server
from . import failover
from .rates import Warmth, announce, announce_three, announce_waiting, rate

if TYPE_CHECKING:
    from . import Bench

LOCAL, LINEARIZABLE = "W17 local", "W17 linearizable"


def announce_reads(b: "Bench") -> None:
    announce(b, LOCAL, "three servers: local getData 64×16, 100 B")
    announce(b, LINEARIZABLE, "three servers: linearizable getData 64×16, 100 B")


def reads(b: "Bench") -> None:
    announce_reads(b)
    with b.ensembles("zabra", "reference") as local, b.ensembles("zabra", extra=["read.linearizable=true"]) as strict:
        runs = [(ensemble, LOCAL) for ensemble in local] + [(ensemble, LINEARIZABLE) for ensemble in strict]
        for ensemble, _ in runs:
            bench(ensemble, "read", "--connections", 64, "--warmup", 3 * b.options.warmup, "--duration", 0.5)
        for ensemble, key in b.rounds(runs):
            rate(b, ensemble, key, "read", Warmth(b.options, warm=True).shape(64, 16, 100))


def beside_etcd(b: "Bench") -> None:
    if not b.kinds("etcd"):
        return
    if not etcd.version():
        say("W18 is left out: it needs etcd and h2load, from Debian's etcd-server and nghttp2-client")
        return
    announce_three(b)
    announce_waiting(b)
    announce_reads(b)
    failover.announce_small(b)
    seconds = 2 * math.ceil(b.options.duration)
    with etcd.three_servers(b.lab) as servers:
        # Reads come first: after a burst of writes, etcd 3.4 copies a large buffer for each.
        etcd.load(servers[:1], etcd.put("read", 100), 1, 1, 1)
        etcd_rate(b, servers, LOCAL, etcd.get("read", linearizable=False), (64, 16, seconds))
        etcd_rate(b, servers, LINEARIZABLE, etcd.get("read", linearizable=True), (64, 16, seconds))
        etcd_rate(b, servers, "W2 setData 100", etcd.put("small", 100), (64, 16, seconds))
        leader = etcd.leader(servers)
        run, void = b.measure(lambda: etcd.load([leader], etcd.put("small", 100), 1, 1, seconds))
        b.sheet.add("W3 three", "etcd", run.percentile(0.5), void)
        etcd_rate(b, servers, "W2 setData 1K", etcd.put("large", 1000), (64, 16, seconds))
    for _ in range(failover.STRIKES):
        with etcd.three_servers(b.lab) as servers:
            b.sheet.add("W13 small", "etcd", etcd.gap_millis(servers, etcd.leader(servers).kill))


def etcd_rate(b: "Bench", servers: list[Server], key: str, request: etcd.Request, shape: tuple[int, int, int]) -> None:
    run, void = b.measure(lambda: etcd.load(servers, request, *shape))
    b.sheet.add(key, "etcd", run.per_second, void)
    b.sheet.add(key + " CPU", "etcd", run.cpu_micros, void)
    b.sheet.add(key + " p99", "etcd", run.percentile(0.99), void)
