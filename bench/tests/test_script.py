"""How the benchmark scripts end after a signal or a wrong option."""

import signal
import subprocess
import sys
import unittest
from pathlib import Path

BENCH = Path(__file__).resolve().parent.parent
SIGNALS_ITSELF = """
import signal, sys
from measure.script import run_script

def main():
    try:
        signal.raise_signal(int(sys.argv[1]))
    finally:
        print("servers stopped")

# A shell starts a background job with SIGINT ignored.
signal.signal(signal.SIGINT, signal.default_int_handler)
run_script(main)
"""
STARTS_A_SERVER = """
import os, select
from measure.script import process_group, run_script

def main():
    with process_group(["sh", "-c", "sleep 120 & echo started; wait"]):
        os.write(2, b"started\\n")
        while True:
            select.select([], [], [], 0.1)

run_script(main)
"""
TIMEOUT_SECONDS = 60


def python(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, *arguments], cwd=BENCH, capture_output=True, text=True, check=False)


class ScriptTest(unittest.TestCase):
    def test_a_signal_stops_the_servers_and_prints_one_line(self) -> None:
        for number in (signal.SIGINT, signal.SIGTERM):
            with self.subTest(signal=number.name):
                ended = python("-c", SIGNALS_ITSELF, str(number.value))
                self.assertEqual(ended.stdout, "servers stopped\n")
                self.assertRegex(ended.stderr, r"\A.*: interrupted\n\Z")
                self.assertEqual(ended.returncode, 130)

    def test_a_signal_ends_the_processes_that_a_measurement_started(self) -> None:
        command = [sys.executable, "-c", STARTS_A_SERVER]
        with subprocess.Popen(command, cwd=BENCH, stderr=subprocess.PIPE, text=True) as script:
            assert script.stderr
            lines = [script.stderr.readline(), script.stderr.readline()]
            script.terminate()
            # The pipe stays open until the last process has ended.
            script.communicate(timeout=TIMEOUT_SECONDS)
        self.assertEqual(lines, ["started\n", "started\n"])
        self.assertEqual(script.returncode, 130)

    def test_a_wrong_option_is_refused_before_anything_is_measured(self) -> None:
        stored = next(BENCH.glob("results/*-rejoin.json")).relative_to(BENCH)
        refusals = {
            "rejoin --absences history,empty --from missing.json": "one or more of history,behind,emptied",
            "rejoin --kinds both --from missing.json": "one or more of zabra,reference",
            "rejoin --from missing.json": "cannot read missing.json",
            f"rejoin --from {stored}": "not those in bench/results",
            "profile --workloads W99": "one or more of W1,W2,W5",
        }
        for line, advice in refusals.items():
            with self.subTest(line):
                ended = python(*line.split(), "--no-doc")
                self.assertIn(advice, ended.stderr)
                self.assertEqual(ended.returncode, 2)
