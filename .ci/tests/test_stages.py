"""A stage that fails must fail the run, also in the background. So must a stage that leaves something out in CI."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PARTS = Path(__file__).resolve().parent.parent / "parts"


def run(commands: str, ci: str = "") -> subprocess.CompletedProcess[str]:
    script = f'set -euo pipefail; . "$1/stages.sh"; . "$1/artifacts.sh"; begin_stages; {commands}'
    with tempfile.TemporaryDirectory() as root:
        command = ["bash", "-c", script, "run", str(PARTS)]
        environment = {**os.environ, "CI": ci}
        return subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)


class StagesTest(unittest.TestCase):
    def test_stages_that_run_together_must_both_pass(self) -> None:
        for first, second in (("true", "true"), ("false", "true"), ("true", "false")):
            done = run(f"a() {{ stage one {first}; }}; b() {{ stage two {second}; }}; together a b; echo later")
            passed = first == second
            self.assertEqual(done.returncode == 0, passed)
            self.assertEqual("later" in done.stdout, passed)
            self.assertTrue(done.stdout.endswith("== PASSED\n" if passed else "== FAILED\n"))
            self.assertRegex(done.stdout, r"\d s .* one\n")
            self.assertRegex(done.stdout, r"\d s .* two\n")

    def test_nothing_may_be_left_out_in_ci(self) -> None:
        self.assertEqual(run("leave_out 'it needs root'").returncode, 0)
        self.assertEqual(run("leave_out 'it needs root'", ci="true").returncode, 1)
