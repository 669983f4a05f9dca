"""The workloads, by the names they have in bench/README.md."""

import contextlib
from dataclasses import dataclass
from typing import Any, Callable

from . import applications, cloud, cold, crowds, failover, linearizable, rates, snapshots, start, tls, tree, ycsb

ALL = [f"W{i}" for i in range(1, 26)]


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


# In this order. What a row leaves behind is its group's business, and nobody else's:
# every group starts its servers afresh. The tree of W10 is the one that W11 restarts with and whose
# leader W13 kills.
GROUPS = (
    Group(("W5", "W6"), rates.reads, 120),
    Group(("W1", "W3"), rates.writes, 100),
    Group(("W2", "W3", "W4", "W16", "W19", "W20"), rates.three_servers, 500, keeps_servers=True),
    Group(("W7",), crowds.watches, 50),
    Group(("W8",), crowds.storm, 60),
    Group(("W9",), crowds.ephemerals, 60),
    Group(("W15",), tls.tls, 240),
    Group(("W23",), applications.applications, 150),
    Group(("W17",), linearizable.reads, 40, keeps_servers=True),
    Group(("W21",), ycsb.ycsb, 80, keeps_servers=True),
    Group(("W22",), cloud.cloud, 40, keeps_servers=True),
    Group(("W18",), linearizable.beside_etcd, 40),
    Group(("W14",), start.start, 100),
    Group(("W24",), cold.idle_then_burst, 150),
    Group(("W25",), cold.deployment, 200),
    Group(("W12",), snapshots.snapshots, 100),
    Group(("W13",), failover.failover, 30),
    Group(("W10", "W11", "W13"), tree.tree, 180),
)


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

    def measure(self, work):
        return self.quiet.measure(self.lab, work)


def rotated(names, turn):
    first = turn % len(names)
    return [*names[first:], *names[:first]]


def in_order(wanted):
    """The groups that have one of the wanted rows."""
    return [group for group in GROUPS if group.chosen(wanted)]
