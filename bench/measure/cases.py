"""Runs the cases of a script on each kind of server in turns, and makes their table."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import argparse
from collections.abc import Callable
from pathlib import Path

from . import page, results
from .machine import say

KINDS = {"zabra": "Zabra", "baseline": "baseline", "reference": "ZooKeeper"}

Figures = dict[str, float]


class Cases:
    """Adds its options to the parser, and parses the command line."""

    def __init__(self, parser: argparse.ArgumentParser, titles: dict[str, str]) -> None:
        parser.add_argument("--cases", nargs="+", choices=titles, default=list(titles), help="which cases (all)")
        parser.add_argument("--kinds", nargs="+", choices=KINDS, help="which servers (all)")
        parser.add_argument("--rounds", type=int, default=1, help="runs of each case (%(default)s)")
        parser.add_argument("--baseline", help="also another installation of Zabra")
        self.titles, self.options = titles, parser.parse_args()
        self.kinds = self.options.kinds or [kind for kind in KINDS if kind != "baseline" or self.options.baseline]
        if self.options.rounds < 1:
            parser.error("--rounds must be at least 1")
        if "baseline" in self.kinds and not self.options.baseline:
            parser.error("the kind baseline needs --baseline")
        self.runs: dict[str, dict[str, list[Figures]]] = {}

    def run(self, case: str, measure: Callable[[str], Figures]) -> None:
        """`measure` gets the kind of server."""
        each = self.runs[case] = {kind: [] for kind in self.kinds}
        for turn in range(self.options.rounds):
            for kind in self.kinds[::-1] if turn % 2 else self.kinds:
                each[kind].append(measure(kind))
                say(f"{case}, {KINDS[kind]}: {', '.join(f'{value:.1f}' for value in each[kind][-1].values())}")

    def table(self, kinds: list[str]) -> str:
        rows = [
            [self.titles[case] * (n == 0), title, *(cell(each[kind], title) for kind in kinds)]
            for case, each in self.runs.items()
            for n, title in enumerate(each[kinds[0]][0])
        ]
        table = page.table(["", "", *(KINDS[kind] for kind in kinds)], 2, rows)
        return f"{table}\n\n{results.caption(self.options.rounds)}"

    def report(self, name: str, document: Path) -> None:
        """Prints the table. After all cases and kinds, it also stores the runs and rewrites the document."""
        print(self.table(self.kinds))
        if list(self.runs) == list(self.titles) and not self.options.kinds:
            results.store(name, self.runs)
            page.replace_section(document, name, f"bench/{name}", self.table(["zabra", "reference"]))


def cell(runs: list[Figures], title: str) -> str:
    """A dash if this kind of server has no such figure."""
    values = [run[title] for run in runs if title in run]
    return page.median_and_range(values) if values else "–"
