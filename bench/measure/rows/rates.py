"""W2, W3 and W17: how many requests a second three servers answer, how fast, and what each costs them."""

from ..generator import bench
from ..machine import say
from ..stock_client import MAX_BUFFER
from . import stock

THREE = ("zabra", "reference tuned")
SMALL, LARGE, ONE = "W2 small", "W2 large", "W3"
LOCAL, LINEARIZABLE = "W17 local", "W17 linearizable"


def shape(b, connections, outstanding, size):
    return [
        *("--connections", connections, "--outstanding", outstanding, "--size", size),
        *("--warmup", b.options.rewarm, "--duration", b.options.duration),
    ]


def rate(b, server, key, workload, size=100):
    """Operations a second, and beside it CPU per operation and p99."""
    run, void = b.measure(lambda: bench(server, workload, *shape(b, 64, 16, size)))
    if run["errorCount"]:
        say(f"{key} {server.name} does not count: {run['errorCount']} errors: {run['errors']}")
        return
    b.sheet.add(key, server.name, run["operationsPerSecond"], void)
    cpu = sum(p["cpuMicrosPerOperation"] for p in run["processes"])
    b.sheet.add(key + " CPU", server.name, cpu, void)
    b.sheet.add(key + " p99", server.name, run["latencyMicros"]["p99"], void)


def announce(b, key, title):
    b.sheet.line(key, title, "op/s", "more")
    b.sheet.line(key + " CPU", title + ": server CPU", "µs/op", "less")
    b.sheet.line(key + " p99", title + ": p99", "µs", "less")


def p50(b, server, workload):
    run, void = b.measure(lambda: bench(server, workload, *shape(b, 1, 1, 100)))
    return run["latencyMicros"]["p50"], void


def warm(b, ensemble, reads=50):
    """Three compilers share the cores, so they need longer than one. The second run has new sessions."""
    for size, times in ((1000, 4), (100, 3)):
        arguments = ["--connections", 64, "--outstanding", 16, "--size", size, "--reads", reads]
        bench(ensemble, "mix", *arguments, "--warmup", times * b.options.warmup, "--duration", 0.5)


def announce_three(b):
    announce(b, SMALL, "setData 64×16, 100 B")
    announce(b, LARGE, "setData 64×16, 1 KB")
    b.sheet.line(ONE, "one write at a time: p50", "µs", "less")
    announce(b, LOCAL, "local getData 64×16, 100 B")
    announce(b, LINEARIZABLE, "linearizable getData 64×16, 100 B")


def three_servers(b):
    announce_three(b)
    with b.ensembles(*THREE, jvm=[MAX_BUFFER]) as ensembles:
        for ensemble in ensembles:
            warm(b, ensemble)
        for ensemble in b.steady_rounds(ensembles, SMALL, LARGE, ONE, LOCAL):
            if "W2" in b.wanted:
                rate(b, ensemble, SMALL, "write")
                rate(b, ensemble, LARGE, "write", 1000)
            if "W3" in b.wanted:
                b.sheet.add(ONE, ensemble.name, *p50(b, ensemble.leader(), "write"))
            if "W17" in b.wanted:
                rate(b, ensemble, LOCAL, "read")
        if "W16" in b.wanted:
            stock.locks(b, ensembles)
        if "W19" in b.wanted:
            stock.large_writes(b, ensembles)
    if "W17" in b.wanted:
        with b.ensembles("zabra", extra=["read.linearizable=true"]) as ensembles:
            for ensemble in b.steady_rounds(ensembles, LINEARIZABLE):
                rate(b, ensemble, LINEARIZABLE, "read")
