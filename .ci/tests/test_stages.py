"""A stage that fails must fail the run, also in the background, and must hide no other stage."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parent.parent


def run(commands: str, ci: str = "") -> subprocess.CompletedProcess[str]:
    script = f'set -euo pipefail; . "$1/stages.sh"; . "$1/artifacts.sh"; begin_stages a b; {commands}'
    with tempfile.TemporaryDirectory() as root:
        command = ["bash", "-c", script, "run", str(CI / "parts")]
        environment = {**os.environ, "CI": ci}
        return subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)


def table(done: subprocess.CompletedProcess[str]) -> list[str]:
    """The rows of the last table, without their times."""
    rows = done.stdout.rpartition("TO REPEAT\n")[2].splitlines()
    return [" ".join((row[:24] + row[30:]).split()) for row in rows]


class StagesTest(unittest.TestCase):
    def test_a_run_passes_if_all_stages_pass(self) -> None:
        done = run("stage a one true; finish a; stage b two true; finish b")
        self.assertEqual(done.returncode, 0)
        self.assertEqual(table(done), ["a passed", "b passed", "in all PASSED"])

    def test_failures_in_two_parts_are_both_reported(self) -> None:
        job = "job() { stage b two test 'x y' = z; finish b; }; begin_job job"
        done = run(f"{job}; stage a one false; stage a later echo runs; finish a; await_job job")
        self.assertEqual(done.returncode, 1)
        self.assertIn("\nruns\n", done.stdout)
        self.assertEqual(table(done), ["a FAILED false", r"b FAILED test x\ y = z", "in all FAILED"])

    def test_a_failure_in_the_background_alone_fails_the_run(self) -> None:
        done = run("job() { stage b two false; finish b; }; begin_job job; stage a one true; finish a; await_job job")
        self.assertEqual(done.returncode, 1)

    def test_a_stage_may_name_its_own_commands(self) -> None:
        tests = """tests() { printf '%s\\n' first second >"$ZABRA_CI_REPEAT"; return 1; }"""
        done = run(f"{tests}; stage a one tests; finish a; finish b")
        self.assertEqual(table(done), ["a FAILED first", "second", "b passed", "in all FAILED"])

    def test_a_part_that_did_not_finish_has_not_passed(self) -> None:
        done = run("stage a one true; finish a; stage b two true")
        self.assertEqual(done.returncode, 1)
        self.assertEqual(table(done), ["a passed", "b UNFINISHED .ci/run b", "in all FAILED"])

    def test_a_stopped_run_ends_its_jobs(self) -> None:
        # The job keeps the pipe of the output open, so this call would not return while the job runs.
        job = "exec 3>&1; job() { stage b two tail -f /dev/null; }; begin_job job"
        done = run(f"{job}; kill -TERM $$; await_job job")
        self.assertEqual(done.returncode, 143)
        self.assertEqual(table(done)[-1], "in all FAILED")

    def test_nothing_may_be_left_out_in_ci(self) -> None:
        commands = "finish a; finish b; leave_out 'it needs root'"
        self.assertEqual(run(commands).returncode, 0)
        self.assertEqual(run(commands, ci="true").returncode, 1)

    def test_an_unknown_part_is_refused(self) -> None:
        done = subprocess.run([CI / "run", "slow", "fast"], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn('There is no part "fast". The parts are: checks ', done.stderr)

    def test_the_hosted_workflow_runs_every_part(self) -> None:
        refusal = subprocess.run([CI / "run", "none"], capture_output=True, text=True, check=False).stderr
        parts = refusal.rpartition(": ")[2].strip(".\n").split()
        self.assertIn(f"part: [{', '.join(parts)}]", (CI.parent / ".github/workflows/ci.yml").read_text())
