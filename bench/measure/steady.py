"""Decides when a rate has stopped rising. A JVM compiles its busy code for minutes, and two products differ in that."""

import statistics
from collections.abc import Iterable

from .page import Line, Value

WINDOW = 3
RISE_MAX = 1.05
ROUNDS_MAX = 15


def has_settled(values: list[float], better: str) -> bool:
    """Whether three rounds were ever at most 5 % better than the three before them, by their medians."""
    for end in range(2 * WINDOW, len(values) + 1):
        earlier = statistics.median(values[end - 2 * WINDOW : end - WINDOW])
        later = statistics.median(values[end - WINDOW : end])
        if (later / earlier if better == "more" else earlier / later) <= RISE_MAX:
            return True
    return False


class Trial:
    """The values of rounds that do not count yet, by line and server."""

    def __init__(self) -> None:
        self.lines: dict[str, Line] = {}

    def rising(self, keys: Iterable[str]) -> list[tuple[str, str]]:
        return [
            (key, server)
            for key in keys
            if key in self.lines
            for server, values in self.lines[key]["values"].items()
            if not has_settled([value["value"] for value in values], self.lines[key]["better"])
        ]

    def forget(self, key: str, server: str) -> None:
        """Also forgets the lines that were measured with it, such as its CPU time."""
        for other, line in self.lines.items():
            if other == key or other.startswith(key + " "):
                line["values"].pop(server, None)

    def last(self, count: int) -> list[tuple[str, str, list[Value]]]:
        return [
            (key, server, values[-count:])
            for key, line in self.lines.items()
            for server, values in line["values"].items()
        ]
