"""The factors, the share of the limit and the chart."""

import sys
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from measure import page


def line(better: str, values: dict[str, float]) -> page.Line:
    return {
        "title": "a title",
        "unit": "ms",
        "better": better,
        "values": {
            server: [{"value": value, "void": None, "round": i} for i in range(5)] for server, value in values.items()
        },
    }


class Page(unittest.TestCase):
    def test_the_factor_is_against_the_better_zookeeper(self) -> None:
        values = {"zabra": 12.0, "reference": 2, "reference tuned": 3}
        self.assertEqual("4.0", page.factor(line("more", values)))
        self.assertEqual("0.17", page.factor(line("less", values)))
        self.assertEqual("–", page.factor(line("more", {"zabra": 1})))

    def test_the_share_of_the_limit_is_below_all_of_it_in_both_directions(self) -> None:
        self.assertEqual("25%", page.share_of_limit(line("more", {"zabra": 1, "limit": 4})))
        self.assertEqual("25%", page.share_of_limit(line("less", {"zabra": 4, "limit": 1})))

    def test_a_disturbed_value_counts_until_five_others_are_there(self) -> None:
        row = line("more", {"zabra": 5})
        row["values"]["zabra"][0] = {"value": 1, "void": "busy", "round": 0}
        self.assertEqual("5 ±40%", page.cell(row, "zabra"))
        row["values"]["zabra"].append({"value": 5, "void": None, "round": 5})
        self.assertEqual("5 ±0%", page.cell(row, "zabra"))

    def test_the_page_shows_no_row_with_fewer_than_five_rounds(self) -> None:
        row = line("more", {"zabra": 5})
        self.assertTrue(page.headline_lines({"W16": row}))
        row["values"]["zabra"].pop()
        self.assertFalse(page.headline_lines({"W16": row}))

    def test_a_cold_row_shows_its_rounds(self) -> None:
        cold = line("less", {"zabra": 3})
        del cold["values"]["zabra"][1:]
        self.assertEqual(
            ["| Meanwhile: p99 of a bystander | ms | 3 | – | – | 1 |"],
            page.cold_table({"W24 burst p99": cold}).splitlines()[2:],
        )

    def test_a_rate_stands_beside_its_cpu_time_etcd_and_the_limit(self) -> None:
        lines = {
            "W2 small": line("more", {"zabra": 8, "reference tuned": 2, "etcd": 1, "limit": 9}),
            "W2 small CPU": line("less", {"zabra": 3, "reference tuned": 12, "etcd": 20}),
        }
        self.assertEqual(
            ["| Writes of 100 bytes | ms | 8 ±0% | 2 ±0% | 4.0 | 3 / 12 | 1 ±0% | 9 ±0% |"],
            page.rates_table(lines).splitlines()[2:],
        )

    def test_a_write_at_a_follower_stands_below_the_write_at_the_leader(self) -> None:
        lines = {"W22 follower": line("less", {"zabra": 6}), "W22 one": line("less", {"zabra": 5})}
        leader, follower = page.rates_table(lines).splitlines()[2:]
        self.assertIn("one write at the leader | ms | 5 ", leader)
        self.assertIn("one write at a follower | ms | 6 ", follower)

    def test_the_bar_of_a_worse_row_points_left(self) -> None:
        lines = {
            "W21 heap": line("less", {"zabra": 1, "reference": 2}),
            "W21 restart": line("less", {"zabra": 2, "reference": 1}),
        }
        _, better, worse = ElementTree.fromstring(page.chart(lines)).findall("{*}rect")
        self.assertEqual(better.attrib["width"], worse.attrib["width"])
        self.assertEqual(int(better.attrib["x"]), int(worse.attrib["x"]) + int(worse.attrib["width"]))
