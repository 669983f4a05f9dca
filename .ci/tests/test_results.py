"""Shows .ci/test-results the reports that must fail a build, and those that must not."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parent.parent / "test-results"
REPORTS = "zabra-tree/target/surefire-reports"


def run(files: dict[str, str], ci: str = "") -> tuple[bool, str]:
    """Returns whether the script passes in a directory with these files, and the times that it wrote."""
    with tempfile.TemporaryDirectory() as root:
        for name, text in files.items():
            Path(root, name).parent.mkdir(parents=True, exist_ok=True)
            Path(root, name).write_text(text)
        environment = {**os.environ, "CI": ci}
        done = subprocess.run([SCRIPT, "times"], cwd=root, env=environment, stdout=subprocess.DEVNULL, check=False)
        return done.returncode == 0, Path(root, "times").read_text()


def passes(cases: str, ci: str = "", source: str | None = None) -> bool:
    files = {f"{REPORTS}/TEST-one.xml": f"<testsuite>{cases}</testsuite>"}
    if source is not None:
        files["zabra-tree/src/test/java/zabra/TreeTest.java"] = source
    return run(files, ci)[0]


def case(test_class: str, result: str = "") -> str:
    return f'<testcase classname="zabra.{test_class}" name="works">{result}</testcase>'


class ResultsTest(unittest.TestCase):
    def test_an_expected_skip_passes(self) -> None:
        self.assertTrue(passes(case("AlertsTest") + case("PageCacheTest", "<skipped/>"), ci="true"))

    def test_a_test_that_needs_root_may_be_skipped_only_outside_ci(self) -> None:
        cases = case("AlertsTest") + case("FullDiskTest", "<skipped/>")
        self.assertTrue(passes(cases))
        self.assertFalse(passes(cases, ci="true"))

    def test_other_skips_and_failures_fail(self) -> None:
        for result in ("<skipped/>", "<failure/>", "<error/>"):
            self.assertFalse(passes(case("ChartTest") + case("AlertsTest", result)), result)

    def test_a_run_without_tests_fails(self) -> None:
        self.assertFalse(passes(""))

    def test_a_class_that_did_not_run_fails_unless_it_is_for_the_soak_run(self) -> None:
        self.assertTrue(passes(case("TreeTest"), source="class TreeTest {}"))
        self.assertFalse(passes(case("ChartTest"), source="class TreeTest {}"))
        self.assertTrue(passes(case("ChartTest"), source='@Tag("soak")\nclass TreeTest {}'))

    def test_the_slowest_class_comes_first(self) -> None:
        seconds = {"a": "9.5", "b": "1,200.25", "c": "80"}
        files = {f"{REPORTS}/TEST-{n}.xml": f'<testsuite name="{n}" time="{t}"/>' for n, t in seconds.items()}
        self.assertEqual([line.split()[-1] for line in run(files)[1].splitlines()], ["b", "c", "a"])
