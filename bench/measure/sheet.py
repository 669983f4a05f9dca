"""The numbers of one table, kept in a file of bench/results.

Each value is kept as soon as it counts. Values of the same commit and machine, measured in the same
way, are rounds of one table, whichever call they come from. Any other call begins a new table.
"""

import contextlib
import copy
import json

from .commit import CHANGED
from .machine import say
from .page import number
from .steady import Trial


class Sheet:
    """lines: key → what it is and its values by server. A value is a number and why it is void."""

    def __init__(self, facts, fresh=False, store=None):
        """fresh: forgets all earlier values. store: where they are kept; None keeps nothing."""
        self.store = store
        self.stored = {"lines": {}, "seconds": {}, "turns": {}}
        if store is not None and store.exists():
            earlier = json.loads(store.read_text())
            self.stored["seconds"] = earlier["seconds"]
            if not fresh and continues(earlier["facts"], facts):
                self.stored, facts = earlier, of_all_calls(earlier["facts"], facts)
        self.stored["facts"] = facts
        self.lines, self.announced = self.stored["lines"], {}
        self.round, self.on_trial = 1, None

    def line(self, key, title, unit, better):
        """Announces a number. key: 'W1 setData'. better: 'more' or 'less'."""
        self.announced[key] = {"title": title, "unit": unit, "better": better, "values": {}}

    def add(self, key, server, value, void=None):
        if value is None:
            return
        lines = self.on_trial.lines if self.on_trial else self.lines
        line = lines.setdefault(key, copy.deepcopy(self.announced[key]))
        line["values"].setdefault(server, []).append(
            {"value": value, "void": void, "round": self.round}
        )
        mark = f"  VOID: {void}" if void else ""
        say(f"{key:34s} {server:16s} {number(value)} {line['unit']}{mark}")
        self.save()

    @contextlib.contextmanager
    def trial(self, turn, rounds):
        """Keeps the new values apart. At the end, the last ones count as the rounds after that turn."""
        self.on_trial = trial = Trial()
        try:
            yield trial
        finally:
            self.on_trial = None
        for key, server, values in trial.last(rounds):
            counted = self.lines.setdefault(key, copy.deepcopy(self.announced[key]))["values"].setdefault(server, [])
            counted += [value | {"round": turn + place + 1} for place, value in enumerate(values)]
        self.save()

    def begin(self, group, rounds=1):
        """Begins rounds of a group of rows; says how many there were before."""
        turn = self.stored["turns"].get(group, 0)
        self.round, self.stored["turns"][group] = turn + 1, turn + rounds
        return turn

    def took(self, title, seconds=None):
        """Remembers how long a round of these rows takes, or says it; None where nobody knows."""
        if seconds is not None:
            self.stored["seconds"][title] = round(seconds)
            self.save()
        return self.stored["seconds"].get(title)

    def save(self):
        if self.store is not None:
            self.store.parent.mkdir(exist_ok=True)
            # Whole or not at all, whenever somebody ends the run.
            beside = self.store.with_suffix(".new")
            beside.write_text(json.dumps(self.stored, indent=1, ensure_ascii=False) + "\n")
            beside.replace(self.store)
        return self.stored


def continues(earlier, facts):
    """Whether what is measured now belongs to the stored table."""
    same = all(earlier[name] == facts[name] for name in ("commit", "how", "machine"))
    return same and not facts["commit"].endswith(CHANGED)


def of_all_calls(earlier, facts):
    """The days of the first and of the last call, and the fastest fdatasync that any call has seen."""
    fastest = min(earlier["fsyncMicros"], facts["fsyncMicros"])
    return earlier | {"lastDate": facts["date"], "fsyncMicros": fastest}
