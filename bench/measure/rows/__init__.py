"""The workloads, by the names they have in bench/README.md."""

import contextlib
from dataclasses import dataclass
from typing import Any, Callable

from .. import steady
from ..machine import say
from . import cloud, cold, others, rates, ycsb


@dataclass(frozen=True)
class Group:
    """Rows that share the starts of their servers, measured together in each round."""

    names: tuple
    measure: Callable
    seconds: int  # One round of all its rows, as long as nobody has measured it here.
    keeps_servers: bool = False  # It is called once, and does all rounds on the same servers.

    @property
    def key(self):
        return ", ".join(self.names)

    def chosen(self, wanted):
        return [name for name in self.names if name in wanted]

    def title(self, wanted):
        return ", ".join(self.chosen(wanted))


# By the table of docs/benchmarks.md that shows them. Every group starts its servers afresh.
GROUPS = {
    "rates": (
        Group(("W2", "W3", "W16", "W17", "W19"), rates.three_servers, 110, keeps_servers=True),
        Group(("W21",), ycsb.ycsb, 60, keeps_servers=True),
        Group(("W22",), cloud.cloud, 45, keeps_servers=True),
        Group(("W18",), others.etcd_and_limit, 50, keeps_servers=True),
    ),
    "idle": (Group(("W24",), cold.idle_then_burst, 700),),
    "deployment": (Group(("W25",), cold.deployment, 500),),
}
ALL = sorted({name for groups in GROUPS.values() for group in groups for name in group.names}, key=lambda n: int(n[1:]))


@dataclass
class Bench:
    """What a group needs: options, servers, probes, the sheet, and which of its rows are wanted."""

    options: Any
    lab: Any
    quiet: Any
    sheet: Any
    wanted: set
    turn: int = 0

    def kinds(self, *names):
        """Those of the servers that are to be measured, each round beginning with another one."""
        only = [n.strip() for n in self.options.servers.split(",") if n.strip()]
        if self.options.baseline and "zabra" in names:
            names = (*names, "baseline")
        return [name for name in rotated(names, self.turn) if not only or name in only]

    @contextlib.contextmanager
    def ensembles(self, *names, **settings):
        """Three servers of each kind. Those that are not measured stay idle."""
        with contextlib.ExitStack() as stack:
            yield [stack.enter_context(self.lab.start_three(name, **settings)) for name in self.kinds(*names)]

    def rounds(self, servers):
        """Each of the servers once in each round, which begins with another one."""
        for turn in range(self.options.rounds if servers else 0):
            self.sheet.round = self.turn + turn + 1
            yield from rotated(servers, turn)

    def steady_rounds(self, servers, *keys):
        """The same, until these lines have stopped improving for every server. Only the last rounds count."""
        if not servers:
            return
        with self.sheet.trial(self.turn, self.options.rounds) as trial:
            for turn in range(max(steady.ROUNDS_MAX, self.options.rounds)):
                yield from rotated(servers, turn)
                rising = trial.rising(keys)
                if not rising and turn + 1 >= self.options.rounds:
                    return
            for key, name in rising:
                say(f"{key} {name} does not count: it is still rising")
                trial.forget(key, name)

    def measure(self, work):
        return self.quiet.measure(self.lab, work)


def rotated(names, turn):
    first = turn % len(names)
    return [*names[first:], *names[:first]]


def in_order(table, wanted):
    """The groups of a table that have one of the wanted rows."""
    return [group for group in GROUPS[table] if group.chosen(wanted)]
