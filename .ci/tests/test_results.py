"""Shows .ci/test-results the reports that must fail a build, and those that must not."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import NamedTuple

SCRIPT = Path(__file__).resolve().parent.parent / "test-results"
REPORTS = "zabra-tree/target/surefire-reports/fast"
SOURCE = "zabra-tree/src/test/java/zabra/TreeTest.java"


class Outcome(NamedTuple):
    has_passed: bool
    times: str
    repeats: list[str]


def run(files: dict[str, str], ci: str = "", arguments: tuple[str, ...] = ("fast",)) -> Outcome:
    """Runs the script in a directory with these files."""
    with tempfile.TemporaryDirectory() as root:
        for name, text in files.items():
            Path(root, name).parent.mkdir(parents=True, exist_ok=True)
            Path(root, name).write_text(text)
        environment = {**os.environ, "CI": ci, "ZABRA_CI_REPEAT": "repeat"}
        done = subprocess.run([SCRIPT, *arguments], cwd=root, env=environment, stdout=subprocess.DEVNULL, check=False)
        times = next(Path(root).glob("target/ci/test-times-*.txt")).read_text()
        return Outcome(done.returncode == 0, times, Path(root, "repeat").read_text().splitlines())


def report(cases: str, directory: str = REPORTS) -> dict[str, str]:
    return {f"{directory}/TEST-one.xml": f"<testsuite>{cases}</testsuite>"}


def passes(cases: str, ci: str = "", source: str | None = None) -> bool:
    return run(report(cases) | ({} if source is None else {SOURCE: source}), ci).has_passed


def case(test_class: str, result: str = "", name: str = "works") -> str:
    return f'<testcase classname="zabra.{test_class}" name="{name}">{result}</testcase>'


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

    def test_a_class_with_some_tests_for_the_soak_run_must_run_too(self) -> None:
        soak = '    @Tag("soak")\n    @Test\n    void long() {}\n'
        self.assertTrue(passes(case("ChartTest"), source=f"class TreeTest {{\n{soak}}}"))
        self.assertFalse(passes(case("ChartTest"), source=f"class TreeTest {{\n{soak}    @Test\n    void a() {{}}\n}}"))

    def test_the_soak_run_expects_each_class_with_a_soak_test(self) -> None:
        for ran, has_passed in (("TreeTest", True), ("ChartTest", False)):
            files = report(case(ran), "zabra-tree/target/surefire-reports/soak")
            files |= {SOURCE: '@Tag("soak")\nclass TreeTest {}'}
            self.assertEqual(run(files, arguments=("soak",)).has_passed, has_passed)

    def test_one_suite_expects_each_slow_class(self) -> None:
        for pom, expecting in (("", "slow"), ("computing.tests.skip", "simulation")):
            for suite in ("fast", "slow", "simulation"):
                files = report(case("ChartTest"), f"zabra-tree/target/surefire-reports/{suite}")
                files |= {SOURCE: '@Tag("slow")\nclass TreeTest {}', "zabra-tree/pom.xml": pom}
                self.assertEqual(run(files, arguments=(suite,)).has_passed, suite != expecting)

    def test_a_repeated_test_has_its_own_reports_and_needs_no_other_class(self) -> None:
        files = report(case("ChartTest", "<failure/>")) | {SOURCE: "class TreeTest {}"}
        files |= report(case("ChartTest"), "zabra-tree/target/surefire-reports/some")
        self.assertTrue(run(files, arguments=("fast", "--some")).has_passed)

    def test_the_reports_of_another_suite_do_not_count(self) -> None:
        self.assertFalse(run(report(case("ChartTest")), arguments=("slow",)).has_passed)

    def test_each_failed_test_gets_one_command(self) -> None:
        cases = [
            case("ATest", "<failure/>", "holds(long)[1]"),
            case("ATest", "<error/>", "holds(long)[2]"),
            case("BTest", "<error/>", ""),
            case("CTest$Inner", "<skipped/>"),
            case("DTest"),
        ]
        tests = ["'ATest#holds'", "'CTest$Inner#works'", "BTest"]
        self.assertEqual(run(report("".join(cases))).repeats, [f".ci/java-tests fast {test}" for test in tests])

    def test_a_failure_in_the_short_form_is_repeated_in_that_form(self) -> None:
        files = report(case("ATest", "<failure/>"), "zabra-tree/target/surefire-reports/soak")
        repeats = run(files, arguments=("soak", "--short")).repeats
        self.assertEqual(repeats, [".ci/java-tests soak --short 'ATest#works'"])

    def test_the_slowest_class_comes_first(self) -> None:
        seconds = {"a": "9.5", "b": "1,200.25", "c": "80"}
        files = {f"{REPORTS}/TEST-{n}.xml": f'<testsuite name="{n}" time="{t}"/>' for n, t in seconds.items()}
        self.assertEqual([line.split()[-1] for line in run(files).times.splitlines()], ["b", "c", "a"])
