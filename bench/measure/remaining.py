"""Says how long a run will still take, from what its groups took the last time."""

import time


class Remaining:
    """Shown as text. What a round really took counts for the rounds to come."""

    def __init__(self, sheet, groups, wanted, rounds, clock=time.monotonic):
        self.sheet, self.groups, self.wanted = sheet, groups, wanted
        self.rounds, self.clock = rounds, clock
        self.begun = clock()
        self.finished = 0

    def done(self, rounds=1):
        """So many more rounds of the present group are measured."""
        self.finished += rounds

    def seconds(self):
        each = [self.sheet.took(g.title(self.wanted)) or g.seconds for g in self.groups]
        return sum([seconds for seconds in each for _ in range(self.rounds)][self.finished :])

    def __str__(self):
        gone = self.clock() - self.begun
        return f"{gone / 60:.0f} min gone, about {self.seconds() / 60:.0f} min left"
