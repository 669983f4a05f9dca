"""How rounds add up, who is measured first, and how much time is left."""

import json
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from measure import page, rows, sheet  # noqa: E402
from measure.remaining import Remaining  # noqa: E402

sheet.say = rows.say = lambda text: None

FACTS = {"commit": "abc1234", "date": "2026-01-01", "how": "duration=3", "machine": "2 cores"}
FACTS |= {"java": "25", "fsyncMicros": 100}


class Rounds(unittest.TestCase):
    def setUp(self):
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        self.store = Path(self.directory.name) / "table.json"

    def call(self, *values, fresh=False, key="W1 setData", **changed):
        """One call of bench/compare that measures these, a round each; how many rounds it found."""
        s = sheet.Sheet(FACTS | changed, fresh=fresh, store=self.store)
        found = None
        for value in values:
            turn = s.begin(key.split()[0])
            found = turn if found is None else found
            s.line(key, "a title", "op/s", "more")
            s.add(key, "zabra", value)
        return found

    def values(self, key="W1 setData"):
        line = json.loads(self.store.read_text())["lines"][key]
        return [v["value"] for v in line["values"]["zabra"]]

    def test_rounds_of_several_calls_add_up(self):
        self.assertEqual(0, self.call(1, 2))
        self.assertEqual(2, self.call(3))
        self.assertEqual([1, 2, 3], self.values())

    def test_the_caption_covers_all_calls(self):
        def caption():
            return page.rates_caption({}, json.loads(self.store.read_text())["facts"])

        self.call(1)
        self.call(2)
        self.assertIn("2026-01-01, commit", caption())
        self.call(3, date="2026-01-02", fsyncMicros=160)
        self.assertIn("2026-01-01 to 2026-01-02, commit", caption())
        self.assertIn("takes 100 µs", caption())

    def test_a_table_never_mixes_commits_or_machines(self):
        for changed in ({"commit": "def5678"}, {"machine": "4 cores"}):
            self.call(1)
            self.call(2, key="W5 getData", **changed)
            self.assertEqual(["W5 getData"], list(json.loads(self.store.read_text())["lines"]))

    def test_another_commit_begins_anew(self):
        self.call(1, 2)
        self.assertEqual(0, self.call(3, commit="def5678"))
        self.assertEqual([3], self.values())

    def test_another_way_of_measuring_begins_anew(self):
        self.call(1, 2)
        self.assertEqual(0, self.call(3, how="duration=5"))
        self.assertEqual([3], self.values())

    def test_sources_that_are_no_commit_begin_anew_in_each_call(self):
        self.call(1, commit="abc1234" + sheet.CHANGED)
        self.assertEqual(0, self.call(2, 3, commit="abc1234" + sheet.CHANGED))
        self.assertEqual([2, 3], self.values())

    def test_fresh_forgets_earlier_calls_but_not_its_own_rounds(self):
        self.call(1, 2)
        self.assertEqual(0, self.call(3, 4, fresh=True))
        self.assertEqual([3, 4], self.values())

    def test_a_row_that_was_announced_and_not_measured_keeps_what_it_had(self):
        self.call(1)
        other = sheet.Sheet(FACTS, store=self.store)
        other.begin("W1")
        other.line("W1 setData", "a title", "op/s", "more")
        other.save()
        self.assertEqual([1], self.values())

    def test_every_value_is_kept_at_once(self):
        s = sheet.Sheet(FACTS, store=self.store)
        s.begin("W5")
        s.line("W5 exists", "a title", "op/s", "more")
        s.add("W5 exists", "zabra", 7)
        self.assertEqual([7], self.values("W5 exists"))

    def test_the_values_of_one_round_are_one_round(self):
        s = sheet.Sheet(FACTS, store=self.store)
        for _ in range(2):
            s.begin("W13")
            s.line("W13 small", "a title", "ms", "less")
            s.add("W13 small", "zabra", 70)
            s.add("W13 small", "zabra", 80)
        self.assertEqual(2, page.rounds(s.lines["W13 small"]))

    def test_groups_that_share_a_row_count_their_rounds_for_themselves(self):
        s = sheet.Sheet(FACTS, store=None)
        s.line("W13 small", "a title", "ms", "less")
        self.assertEqual(0, s.begin("W13"))
        s.add("W13 small", "zabra", 70)
        self.assertEqual(0, s.begin("W10, W11, W13"))
        self.assertEqual(1, s.begin("W13"))

    def test_what_is_not_stored_is_still_there_to_print(self):
        s = sheet.Sheet(FACTS, store=None)
        s.line("W6", "a title", "op/s", "more")
        s.add("W6", "zabra", 5)
        self.assertIn("W6", s.save()["lines"])


class Sharing(unittest.TestCase):
    def test_a_wanted_row_brings_no_other_of_its_group(self):
        self.assertEqual(["W3"], [group.title({"W3"}) for group in rows.in_order("rates", {"W3"})])

    def test_each_kind_is_the_first_in_one_of_as_many_rounds(self):
        self.assertEqual(["abc", "bca", "cab"], ["".join(rows.rotated("abc", turn)) for turn in range(3)])

    def test_servers_that_stay_take_turns_and_continue_the_earlier_rounds(self):
        s = sheet.Sheet(FACTS, store=None)
        s.begin("W2", 3)
        b = rows.Bench(SimpleNamespace(rounds=2), None, None, s, set(), turn=s.begin("W2", 2))
        self.assertEqual([(4, "a"), (4, "b"), (5, "b"), (5, "a")], [(s.round, name) for name in b.rounds("ab")])


class Steady(unittest.TestCase):
    def counted(self, better="more", **rates):
        """Each server has these rates in its rounds, and then keeps its last one."""
        s = sheet.Sheet(FACTS, store=None)
        s.line("W3", "a title", "op/s", better)
        b = rows.Bench(SimpleNamespace(rounds=5), None, None, s, set())
        for name in b.steady_rounds(list(rates), "W3"):
            s.add("W3", name, rates[name].pop(0) if len(rates[name]) > 1 else rates[name][0])
        return {name: [(v["round"], v["value"]) for v in values] for name, values in s.lines["W3"]["values"].items()}

    def test_rounds_go_on_until_the_rates_of_both_products_have_stopped_rising(self):
        counted = self.counted(zabra=[90, 100], reference=[10, 15, 20, 25, 30])
        self.assertEqual([(turn, 100) for turn in range(1, 6)], counted["zabra"])
        self.assertEqual([(turn, 30) for turn in range(1, 6)], counted["reference"])

    def test_a_time_must_have_stopped_falling(self):
        self.assertEqual([(turn, 5) for turn in range(1, 6)], self.counted("less", zabra=[9, 8, 7, 6, 5])["zabra"])

    def test_a_rate_that_never_stops_rising_does_not_count(self):
        self.assertEqual(["zabra"], list(self.counted(zabra=[1], reference=[2**turn for turn in range(20)])))


class Left(unittest.TestCase):
    def test_guesses_are_replaced_by_what_a_round_took(self):
        groups = [rows.Group(("W1",), None, 100), rows.Group(("W5",), None, 50)]
        s = sheet.Sheet(FACTS, store=None)
        left = Remaining(s, groups, {"W1", "W5"}, 2, clock=lambda: 0)
        self.assertEqual(300, left.seconds())
        s.took("W1", 60)
        left.done()
        self.assertEqual(60 + 50 + 50, left.seconds())
        s.took("W5", 40)
        left.done()
        self.assertEqual(40 + 40, left.seconds())


if __name__ == "__main__":
    unittest.main()
