"""Servers of a benchmark end with the benchmark."""

# The older modules of the package measure have no types.
# mypy: allow-untyped-calls

import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from measure.servers import Ensemble, Server, free_ports


class EnsembleTest(unittest.TestCase):
    def test_a_failed_start_stops_the_other_servers(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            commands = (["false"], ["tail", "-f", "/dev/null"])
            servers = [
                Server("zabra", command, port, Path(tempfile.mkdtemp(dir=directory))).launch()
                for command, port in zip(commands, free_ports(len(commands)))
            ]
            self.addCleanup(servers[1].kill)
            ensemble = Ensemble("zabra", servers)
            with self.assertRaises(SystemExit), ensemble:
                self.fail("the ensemble has started")
            self.assertEqual(ensemble.pids, [])
