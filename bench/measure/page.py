"""Turns the measured values into the tables and the chart of docs/benchmarks.md."""

import html
import math
import statistics
from pathlib import Path
from typing import Any, TypedDict

DOCS = Path(__file__).resolve().parent.parent.parent / "docs"
COMPARISON = DOCS / "benchmarks.md"
FEATURES = DOCS.parent / "bench" / "results" / "README.md"
REFERENCES = ("reference", "reference tuned")

HEADLINES = {
    "W16": "Curator hands a lock over",
    "W21 a": "YCSB A: half reads, half updates",
    "W21 c": "YCSB C: only reads",
    "W19": "Four writers set 1 MB",
    "W2 small": "Writes of 100 bytes",
    "W2 large": "Writes of 1 KB",
    "W3": "One write at a time",
    "W22 setData": "Slow disk and network: writes",
    "W22 one": "Slow disk and network: one write at the leader",
    "W22 follower": "Slow disk and network: one write at a follower",
    "W17 local": "Reads of 100 bytes",
    "W17 linearizable": "Linearizable reads",
    "W21 heap": "Heap for a million znodes",
    "W21 restart": "Restart with a million znodes",
}
COLD = {
    "W24 minute 1": "Idle: CPU of a server in the first minute",
    "W24 minute 10": "Idle: CPU of a server in the tenth minute",
    "W24 idle memory": "Idle: memory of a server",
    "W24 burst CPU": "Then 100 watchers read 3 MB 20 times: CPU",
    "W24 burst p99": "Meanwhile: p99 of a bystander",
    "W25 deployment": "Until each instance knows all",
    "W25 limited": "The same with a limit",
    "W25 deployment CPU": "CPU",
    "W25 limited CPU": "The same with a limit",
    "W25 deployment p99": "p99 of a bystander",
    "W25 limited p99": "The same with a limit",
    "W25 restart": "All servers restart: until the last instance is back",
}
ROUNDS_MIN = 5


class Value(TypedDict):
    """`void` says why it does not count."""

    value: float
    void: str | None
    round: int


class Line(TypedDict):
    """`better` is "more" or "less". The values are by the kind of server."""

    title: str
    unit: str
    better: str
    values: dict[str, list[Value]]


def number(value: float) -> str:
    if abs(value) >= 100:
        return f"{value:,.0f}"
    return f"{value:.3g}"


def median_and_range(values: list[float]) -> str:
    def short(value: float) -> str:
        return f"{value:,.0f}" if value >= 100 or value == int(value) else f"{value:.1f}"

    spread = f" ({short(min(values))} to {short(max(values))})" if min(values) != max(values) else ""
    return short(statistics.median(values)) + spread


def counted(values: list[Value]) -> list[float]:
    """The undisturbed ones if they are enough. Otherwise all, so that no kind of server keeps only its lucky round."""
    undisturbed = [v["value"] for v in values if not v["void"]]
    return undisturbed if len(undisturbed) >= ROUNDS_MIN else [v["value"] for v in values]


def median(line: Line, server: str) -> float | None:
    values = line["values"].get(server)
    return statistics.median(counted(values)) if values else None


def cell(line: Line, server: str) -> str:
    middle = median(line, server)
    if middle is None:
        return "–"
    values = counted(line["values"][server])
    spread = f" ±{(max(values) - min(values)) / 2 / middle:.0%}" if middle and len(values) > 1 else ""
    return number(middle) + spread


def ratio(line: Line, server: str) -> float | None:
    """How many times better Zabra is than that server."""
    ours, theirs = median(line, "zabra"), median(line, server)
    if not ours or not theirs:
        return None
    return ours / theirs if line["better"] == "more" else theirs / ours


def better_reference(line: Line) -> str:
    return min(REFERENCES, key=lambda server: ratio(line, server) or math.inf)


def factor(line: Line) -> str:
    times = ratio(line, better_reference(line))
    return "–" if times is None else f"{times:.2f}" if times < 2 else f"{times:.1f}"


def share_of_limit(line: Line) -> str:
    share = ratio(line, "limit")
    return "–" if share is None else f"{share:.0%}"


def table(titles: list[str], text_columns: int, rows: list[list[str]]) -> str:
    rule = ["---"] * text_columns + ["---:"] * (len(titles) - text_columns)
    return "\n".join("| " + " | ".join(row) + " |" for row in [titles, rule, *rows])


def headline_lines(lines: dict[str, Line]) -> list[tuple[str, Line]]:
    return [
        (title, lines[key]) for key, title in HEADLINES.items() if key in lines and rounds(lines[key]) >= ROUNDS_MIN
    ]


def compared(title: str, line: Line) -> list[str]:
    return [title, line["unit"], cell(line, "zabra"), cell(line, better_reference(line)), factor(line)]


def cold_table(lines: dict[str, Line]) -> str:
    """A round takes minutes, so this table shows rows with few rounds, too, and says how many."""
    rows = [[*compared(title, lines[key]), str(rounds(lines[key]))] for key, title in COLD.items() if key in lines]
    return table(["", "unit", "Zabra", "ZooKeeper", "factor", "rounds"], 2, rows)


def cpu_cell(line: Line | None) -> str:
    """The CPU time of Zabra and of ZooKeeper."""
    costs = [median(line, server) for server in ("zabra", better_reference(line))] if line else []
    return " / ".join("–" if cost is None else number(cost) for cost in costs) or "–"


def rates_table(lines: dict[str, Line]) -> str:
    rows = [
        [*compared(title, line), cpu_cell(lines.get(f"{key} CPU")), cell(line, "etcd"), cell(line, "limit")]
        for key, title in HEADLINES.items()
        if (line := lines.get(key)) and rounds(line) >= ROUNDS_MIN
    ]
    titles = ["", "unit", "Zabra", "tuned ZooKeeper", "factor", "CPU in µs: Zabra / ZooKeeper", "etcd", "limit"]
    return table(titles, 2, rows)


def caption(facts: dict[str, Any]) -> str:
    days = " to ".join(sorted({facts["date"], facts.get("lastDate", facts["date"])}))
    return f"{days}, commit {facts['commit']}, JDK {facts['java']}, {facts['machine']}."


def rates_caption(lines: dict[str, Line], facts: dict[str, Any]) -> str:
    runs = [value for _, line in headline_lines(lines) for values in line["values"].values() for value in values]
    return (
        caption(facts)
        + (f" etcd has version {facts['etcd']}." if facts.get("etcd") else "")
        + f" An fdatasync of 4 KiB takes {facts['fsyncMicros']:.0f} µs at best."
        + f" [Disturbed](../bench/README.md#method) runs: {sum(bool(run['void']) for run in runs)} of {len(runs)}."
    )


def rounds(line: Line) -> int:
    return len({value["round"] for value in line["values"].get("zabra", [])})


def results(lines: dict[str, Line]) -> str:
    servers = sorted({server for line in lines.values() for server in line["values"]}, reverse=True)
    rows = [
        [key.split()[0], line["title"], line["unit"]]
        + [cell(line, server) for server in servers]
        + [factor(line), share_of_limit(line), str(rounds(line))]
        for key, line in lines.items()
    ]
    return table(["", "workload", "unit", *servers, "factor", "of the limit", "rounds"], 3, rows)


def chart(lines: dict[str, Line]) -> str:
    """The factors of the headlines, as bars that begin at 1 on a logarithmic axis."""
    bars = [(title, line) for title, line in headline_lines(lines) if ratio(line, better_reference(line))]
    height = 76 + 26 * len(bars)

    def x(times: float) -> float:
        return 340 + 80 * math.log2(times)

    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 {height}" font-family="sans-serif" font-size="14">',
        f'<rect width="800" height="{height}" fill="white"/>',
        '<text x="16" y="26" font-size="16" font-weight="bold">How many times better than a tuned ZooKeeper 3.10</text>',
    ]
    for times in (1, 2, 5, 10, 20):
        colour = "#444" if times == 1 else "#ddd"
        parts.append(f'<path d="M{x(times):.0f} 42V{height - 30}" stroke="{colour}"/>')
        parts.append(f'<text x="{x(times):.0f}" y="{height - 12}" text-anchor="middle" fill="#555">{times}×</text>')
    for place, (title, line) in enumerate(bars):
        left, right = sorted((x(1), x(ratio(line, better_reference(line)) or 1)))
        y, colour = 48 + 26 * place, "#c4620a" if left < x(1) else "#1f6fb5"
        parts.append(f'<text x="16" y="{y + 14}">{html.escape(title)}</text>')
        parts.append(f'<rect x="{left:.0f}" y="{y}" width="{right - left:.0f}" height="18" fill="{colour}"/>')
        parts.append(f'<text x="{right + 6:.0f}" y="{y + 14}">{factor(line)}×</text>')
    return "\n".join([*parts, "</svg>", ""])


def in_order(lines: dict[str, Line]) -> dict[str, Line]:
    return dict(sorted(lines.items(), key=lambda item: int(item[0].split()[0][1:])))


def replace_section(page: Path, name: str, script: str, text: str) -> None:
    begin, end = f"<!-- {name}: written by {script} -->", f"<!-- end of {name} -->"
    before, rest = page.read_text().split(begin, 1)
    page.write_text(f"{before}{begin}\n\n{text}\n\n{end}{rest.split(end, 1)[1]}")


def write(name: str, lines: dict[str, Line], facts: dict[str, Any]) -> None:
    if name != "rates" and lines:
        replace_section(COMPARISON, name, "bench/compare", f"{cold_table(lines)}\n\n{caption(facts)}")
    elif headline_lines(lines):
        replace_section(COMPARISON, name, "bench/compare", f"{rates_table(lines)}\n\n{rates_caption(lines, facts)}")
        (DOCS / "benchmarks.svg").write_text(chart(lines))
