import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { dateTime, decimal, moment, short } from "../ui/format.js";
import { card } from "../ui/parts.js";
import { div, span, strong } from "../ui/tags.js";

const HEIGHT = 132;

/** @param {{title: string, unit: string, samples: Sample[], series: keyof Sample}} props */
export function Chart({ title, unit, samples, series }) {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  const [pointed, setPointed] = useState(-1);
  useLayoutEffect(() => {
    const box = /** @type {HTMLDivElement} */ (ref.current);
    const chart = new uPlot(options(box, setPointed), [[], []], box);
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
    plot.current?.setData([samples.map((each) => each.time), samples.map((each) => each[series] ?? null)]);
  }, [samples]);
  const sample = samples.at(pointed);
  const value = sample?.[series];
  return card(
    title,
    [
      sample && pointed >= 0 && moment(sample.time),
      span("", strong("reading", value === undefined ? "–" : decimal(value)), unit),
    ],
    div({ ref, class: "chart", role: "img", "aria-label": `${title} in the last minutes` }),
  );
}

/** @param {HTMLElement} box @param {(index: number) => void} onPoint @returns {uPlot.Options} */
function options(box, onPoint) {
  // A canvas cannot read CSS variables, so overview.css puts the colours into properties of the box.
  const style = getComputedStyle(box);
  const axis = { stroke: () => style.color, font: `11px ${style.fontFamily}`, ticks: { show: false } };
  return {
    width: box.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: "overview" } },
    hooks: { setCursor: [(chart) => onPoint(chart.cursor.idx ?? -1)] },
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
      {
        stroke: () => style.stroke,
        fill: () => style.fill,
        width: 1.75,
        points: { show: false, size: 4, filter: singlePoints },
      },
    ],
  };
}

/**
 * A value between two gaps has no line, so it gets a dot.
 * @param {uPlot} chart
 */
function singlePoints(chart) {
  const known = Array.from(chart.data[1], (value) => value !== null);
  return known.flatMap((is, index) => (is && !known[index - 1] && !known[index + 1] ? [index] : []));
}
