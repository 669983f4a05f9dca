"""Keeps the single runs behind a published table."""

# The older modules of this package have no types.
# mypy: allow-untyped-calls

import datetime
import json

from .commit import product_commit
from .machine import BENCH, machine


def facts() -> dict[str, str]:
    today = datetime.datetime.now(datetime.timezone.utc).date()
    return {"date": str(today), "commit": product_commit(), "machine": machine()}


def caption(rounds: int) -> str:
    return "{date}, commit {commit}, {machine}. Rounds: {rounds}.".format(**facts(), rounds=rounds)


def store(name: str, runs: object) -> None:
    """Replaces the file NAME.json of bench/results."""
    (BENCH / "results" / f"{name}.json").write_text(json.dumps({**facts(), "runs": runs}, indent=1) + "\n")
