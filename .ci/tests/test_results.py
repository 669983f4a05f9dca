"""Shows .ci/test-results the reports that must fail a build, and those that must not."""

import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parent.parent / "test-results"


def passes(cases: str) -> bool:
    with tempfile.TemporaryDirectory() as root:
        reports = Path(root, "module/target/surefire-reports")
        reports.mkdir(parents=True)
        (reports / "TEST-one.xml").write_text(f"<testsuite>{cases}</testsuite>")
        return subprocess.run([SCRIPT], cwd=root, stdout=subprocess.DEVNULL, check=False).returncode == 0


def case(test_class: str, result: str = "") -> str:
    return f'<testcase classname="zabra.{test_class}" name="works">{result}</testcase>'


class ResultsTest(unittest.TestCase):
    def test_an_expected_skip_passes(self) -> None:
        self.assertTrue(passes(case("AlertsTest") + case("FullDiskTest", "<skipped/>")))

    def test_other_skips_and_failures_fail(self) -> None:
        for result in ("<skipped/>", "<failure/>", "<error/>"):
            self.assertFalse(passes(case("ChartTest") + case("AlertsTest", result)), result)

    def test_a_run_without_tests_fails(self) -> None:
        self.assertFalse(passes(""))
