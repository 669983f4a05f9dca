"""W15: what is left of W1, W5 and W8 where clients and servers speak TLS."""

from ..generator import bench, crowd
from ..machine import process_seconds
from .crowds import record
from .rates import THREE as KINDS
from .rates import Warmth, announce, rate

SESSIONS = 2000


def tls(b):
    announce(b, "W15 getData", "by TLS: getData 64×16, 100 B")
    announce(b, "W15 setData", "by TLS: setData 64×16, 100 B")
    announce_sessions(b, "W15", "by TLS")
    announce_sessions(b, "W15 native", "by TLS with BoringSSL")
    for name in b.kinds(*KINDS):
        with b.lab.start(name, tls=True) as server:
            warmth = Warmth(b.options)
            rate(b, server, "W15 getData", "read", warmth.shape(64, 16, 100))
            rate(b, server, "W15 setData", "write", warmth.shape(64, 16, 100))
            sessions(b, server, "W15")
        boring_ssl = "ssl.sslProvider=OPENSSL" if name.startswith("reference") else "tls.boringSsl=true"
        with b.lab.start(name, tls=True, extra=[boring_ssl]) as server:
            bench(server, "mix", "--connections", 64, "--warmup", b.options.warmup, "--duration", 0.5)
            sessions(b, server, "W15 native")


def announce_sessions(b, key, how):
    title = f"{how}: {SESSIONS:,} connect, 200 at a time: until the last is there"
    b.sheet.line(f"{key} connect", title, "ms", "less")
    b.sheet.line(f"{key} connect CPU", f"{how}: server CPU for each new session", "µs", "less")
    b.sheet.line(f"{key} back CPU", f"{how}: server CPU for each session that reconnects", "µs", "less")


def sessions(b, server, key):
    storm = ["storm", "--sessions", SESSIONS, "--rounds", 1, "--session-timeout", 40, "--patience", 90]
    # Once for the compiler.
    crowd(server, *storm)
    cpu = {}
    cues = {
        cue: lambda cue=cue: cpu.update({cue: process_seconds(server.pid)})
        for cue in ("empty", "connected", "back")
    }
    found, void = b.measure(lambda: crowd(server, *storm, **cues))
    record(b, f"{key} connect", server.name, found, "connectMillis", void)
    if found:
        each = 1e6 / SESSIONS
        b.sheet.add(f"{key} connect CPU", server.name, (cpu["connected"] - cpu["empty"]) * each, void)
        b.sheet.add(f"{key} back CPU", server.name, (cpu["back"] - cpu["connected"]) * each, void)
