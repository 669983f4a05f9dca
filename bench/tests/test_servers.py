"""Servers of a benchmark end with the benchmark."""

# The older modules of the package measure have no types.
# mypy: allow-untyped-calls

import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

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

    def test_the_leader_and_a_follower_are_found_by_their_modes(self) -> None:
        servers = [SimpleNamespace(pids=[1], mode=lambda mode=mode: mode) for mode in ("", "leader", "follower")]
        ensemble = Ensemble("zabra", servers)
        self.assertIs(servers[1], ensemble.leader())
        self.assertIs(servers[2], ensemble.follower())
