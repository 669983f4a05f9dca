import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { dateTime, decimal, moment, short } from "../ui/format.js";
import { card } from "../ui/parts.js";
import { div, span, strong } from "../ui/tags.js";

const HEIGHT = 132;

/** overview.css has the colours of the lines in these properties. */
const LINE_PROPERTIES = /** @type {const} */ (["stroke", "fill", "outlineColor", "caretColor", "columnRuleColor"]);

/** Makes uPlot extend a gap over the moments of the other servers. */
const WIDE_GAPS = 2;

/** Servers sample every two seconds, each at its own moments. */
const SAME_MOMENT_MILLIS = 3000;

/** @param {ServerSamples[]} charts */
export const legend = (charts) =>
  span(
    "row muted",
    charts.map(({ server, samples }, index) =>
      span(
        `legend line-${index % LINE_PROPERTIES.length}`,
        `Server ${server}${samples.length > 0 ? "" : " (no data)"}`,
      ),
    ),
  );

/**
 * One line for each server. The servers must not change. The reading is their sum if `adds`, and else the largest value.
 * @param {{title: string, unit: string, charts: ServerSamples[], series: keyof Sample, adds?: boolean}} props
 */
export function Chart({ title, unit, charts, series, adds }) {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  const [pointed, setPointed] = useState(0);
  useLayoutEffect(() => {
    const box = /** @type {HTMLDivElement} */ (ref.current);
    const chart = new uPlot(options(box, charts.length, setPointed), [[], ...charts.map(() => [])], box);
    const resizes = new ResizeObserver(() => chart.setSize({ width: box.clientWidth, height: HEIGHT }));
    const redraw = () => chart.redraw();
    plot.current = chart;
    resizes.observe(box);
    addEventListener("themechange", redraw);
    return () => {
      removeEventListener("themechange", redraw);
      resizes.disconnect();
      chart.destroy();
    };
  }, []);
  useLayoutEffect(() => {
    /** @type {uPlot.AlignedData[]} */
    const lines = charts.map(({ samples }) => [
      samples.map((each) => each.time),
      samples.map((each) => each[series] ?? null),
    ]);
    if (lines.length > 0)
      plot.current?.setData(
        uPlot.join(
          lines,
          lines.map(() => [WIDE_GAPS, WIDE_GAPS]),
        ),
      );
  }, [charts]);
  const values = charts.flatMap(({ samples }) => sampleAt(samples, pointed)?.[series] ?? []);
  const value = adds ? values.reduce((sum, each) => sum + each, 0) : Math.max(...values);
  return card(
    title,
    [pointed > 0 && moment(pointed), span("", strong("reading", values.length === 0 ? "–" : decimal(value)), unit)],
    div({ ref, class: "chart", role: "img", "aria-label": `${title} in the last minutes` }),
  );
}

/** @param {Sample[]} samples @param {number} time 0 for the newest */
const sampleAt = (samples, time) =>
  samples.findLast((each) => time === 0 || (each.time <= time && time - each.time < SAME_MOMENT_MILLIS));

/** @param {HTMLElement} box @param {number} lines @param {(time: number) => void} onPoint @returns {uPlot.Options} */
function options(box, lines, onPoint) {
  // A canvas cannot read CSS variables, so overview.css puts the colours into properties of the box.
  const style = getComputedStyle(box);
  const axis = { stroke: () => style.color, font: `11px ${style.fontFamily}`, ticks: { show: false } };
  return {
    width: box.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false }, sync: { key: "overview" } },
    hooks: { setCursor: [(chart) => onPoint(chart.data[0][chart.cursor.idx ?? -1] ?? 0)] },
    scales: {
      x: { range: (_, first, last) => (last ? [Math.min(first, last - 60_000), last] : [null, null]) },
      y: { range: (_, _least, most) => [0, Math.max(1, most * 1.15)] },
    },
    axes: [
      {
        ...axis,
        size: 28,
        space: 60,
        incrs: [15_000, 30_000, 60_000, 120_000, 300_000],
        grid: { show: false },
        values: (_, times, _axis, _space, step) =>
          times.map((time) => dateTime(time).slice(11, step < 60_000 ? 19 : 16)),
      },
      {
        ...axis,
        size: 48,
        space: 24,
        grid: { stroke: () => style.borderTopColor, width: 1 },
        values: (_, values) => values.map(short),
      },
    ],
    series: [
      {},
      ...Array.from({ length: lines }, (_, index) => ({
        stroke: () => style[LINE_PROPERTIES[index % LINE_PROPERTIES.length]],
        width: 1.75,
        points: { show: false, size: 4, filter: singlePoints },
      })),
    ],
  };
}

/**
 * A value between two gaps has no line, so it gets a dot.
 * @param {uPlot} chart
 * @param {number} line
 */
function singlePoints(chart, line) {
  // The moments of the other servers are undefined, and gaps are null.
  const own = Array.from(chart.data[line]).flatMap((value, index) => (value === undefined ? [] : { value, index }));
  const known = own.map((each) => each.value !== null);
  return own.filter((_, at) => known[at] && !known[at - 1] && !known[at + 1]).map((each) => each.index);
}
