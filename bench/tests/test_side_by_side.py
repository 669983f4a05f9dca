"""Two builds are loaded at the same time, and compared round by round."""

import os
import sys
import threading
import unittest
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from measure import side_by_side

TARGETS: list[Any] = [SimpleNamespace(name="baseline", cost=2), SimpleNamespace(name="zabra", cost=1)]


class SideBySide(unittest.TestCase):
    def test_the_difference_compares_values_of_the_same_round(self) -> None:
        line = side_by_side.table_line("writes", [(9, 10), (18, 20), (15, 12)])
        self.assertEqual("| writes | 15.00 | 12.00 | -10.0% | -10.0% to +25.0% |", line)

    def test_both_generators_run_at_once_on_their_core(self) -> None:
        cores = os.sched_getaffinity(0)
        both = threading.Barrier(2, timeout=60)

        def generator(target: Any, *_: object) -> dict[str, object]:
            both.wait()
            self.assertEqual({max(cores)}, os.sched_getaffinity(0))
            return {"errorCount": 0, "processes": [{"cpuMicrosPerOperation": target.cost}] * 3}

        with mock.patch.object(side_by_side, "bench", generator):
            self.assertEqual({"zabra": 3, "baseline": 6}, side_by_side.load(TARGETS, "write", {max(cores)}, 0, 1))
        self.assertEqual(cores, os.sched_getaffinity(0))

    def test_a_run_with_errors_gives_no_figure(self) -> None:
        failed = {"errorCount": 1, "errors": {"NONODE": 1}}
        with (
            mock.patch.object(side_by_side, "bench", return_value=failed),
            self.assertRaisesRegex(SystemExit, "baseline answered with errors"),
        ):
            side_by_side.load(TARGETS, "write", os.sched_getaffinity(0), 0, 1)
