"""A property that no test reads would let a long run take its full time."""

import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent


class ShortSoakTest(unittest.TestCase):
    def test_a_test_reads_each_property(self) -> None:
        lines = (ROOT / ".ci/lists/short-soak.txt").read_text().splitlines()
        names = [line.partition("=")[0] for line in lines if line and not line.startswith("#")]
        files = [file for parent in (ROOT, ROOT / "tests") for file in parent.glob("zabra-*/src/test/java/**/*.java")]
        sources = "".join(file.read_text(encoding="utf-8") for file in files)
        self.assertTrue(names)
        self.assertEqual([name for name in names if f'"{name}"' not in sources], [])
