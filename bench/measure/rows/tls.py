"""W15: what is left of W1, W5 and W8 where clients and servers speak TLS."""

from ..generator import crowd
from ..machine import process_seconds
from .crowds import record
from .rates import THREE as KINDS
from .rates import Warmth, announce, rate

SESSIONS = 2000


def tls(b):
    announce(b, "W15 getData", "by TLS: getData 64×16, 100 B")
    announce(b, "W15 setData", "by TLS: setData 64×16, 100 B")
    title = f"by TLS: {SESSIONS:,} connect, 200 at a time: until the last is there"
    b.sheet.line("W15 connect", title, "ms", "less")
    b.sheet.line("W15 connect CPU", "by TLS: server CPU for each new session", "µs", "less")
    b.sheet.line("W15 back CPU", "by TLS: server CPU for each session that reconnects", "µs", "less")
    patience = ["--session-timeout", 40, "--patience", 90]
    storm = ["storm", "--sessions", SESSIONS, "--rounds", 1, *patience]
    for name in b.kinds(*KINDS):
        with b.lab.start(name, tls=True) as server:
            warmth = Warmth(b.options)
            rate(b, server, "W15 getData", "read", warmth.shape(64, 16, 100))
            rate(b, server, "W15 setData", "write", warmth.shape(64, 16, 100))
            # Once for the compiler.
            crowd(server, *storm)
            cpu = {}
            cues = {
                cue: lambda cue=cue: cpu.update({cue: process_seconds(server.pid)})
                for cue in ("empty", "connected", "back")
            }
            found, void = b.measure(lambda: crowd(server, *storm, **cues))
            record(b, "W15 connect", name, found, "connectMillis", void)
            if found:
                each = 1e6 / SESSIONS
                b.sheet.add("W15 connect CPU", name, (cpu["connected"] - cpu["empty"]) * each, void)
                b.sheet.add("W15 back CPU", name, (cpu["back"] - cpu["connected"]) * each, void)
