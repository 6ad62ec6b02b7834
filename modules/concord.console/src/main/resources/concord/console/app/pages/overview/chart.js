// A current value above a small chart. Pointing at the chart shows the value at that time.
import {clock, duration} from '../../lib/format.js';
import {html, useEffect, useRef, useState} from '../../lib/preact.js';

const HEIGHT = 56;

function createPlot(element, lines, onPoint) {
  const colour = at => getComputedStyle(element).getPropertyValue(`--series-${at}`).trim();
  const line = (_, at) => ({
    stroke: () => colour(at),
    fill: () => `${colour(at)}1c`,
    width: 1.5,
    spanGaps: true,
    points: {show: false},
  });
  const options = {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [2, 0, 2, 0],
    legend: {show: false},
    axes: [{show: false}, {show: false}],
    cursor: {y: false, drag: {x: false}},
    scales: {x: {time: false}, y: {range: (_plot, _min, max) => [0, max * 1.15 || 1]}},
    series: [{}, ...lines.map(line)],
    hooks: {setCursor: [plot => onPoint(plot.cursor.idx)]},
  };
  return new globalThis.uPlot(options, [[], ...lines.map(() => [])], element);
}

/** `series` maps each label to a function from sample to value. */
export function Chart({title, samples, series, format}) {
  const element = useRef();
  const plot = useRef();
  const [pointed, setPointed] = useState(null);
  const times = samples.map(sample => Date.parse(sample.time));
  const lines = Object.values(series).map(valueOf => samples.map(valueOf));

  useEffect(() => {
    plot.current = createPlot(element.current, lines, setPointed);
    const resizing = new ResizeObserver(([{contentRect}]) =>
      plot.current.setSize({width: contentRect.width, height: HEIGHT}),
    );
    resizing.observe(element.current);
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    scheme.onchange = () => plot.current.redraw();
    return () => {
      scheme.onchange = null;
      resizing.disconnect();
      plot.current.destroy();
    };
  }, []);
  useEffect(() => void plot.current.setData([times, ...lines]), [samples]);

  const period = `last ${duration(Math.round((times.at(-1) - times[0]) / 1000) || 0)}`;
  const peak = format(Math.max(0, ...lines.flat()));
  const reading = (label, at) => html`
    <span>
      <b>${format(lines[at].at(pointed ?? -1))}</b>
      <small class=${lines.length > 1 && `series-${at}`}>${label}</small>
    </span>`;
  return html`
    <section class="card chart">
      <div class="heading">
        <h2>${title}</h2>
        <small>${times[pointed] ? clock(times[pointed]) : period}</small>
      </div>
      <p class="readings">${Object.keys(series).map(reading)}</p>
      <div class="plot" ref=${element} role="img" aria-label="${title}, ${period}: peak ${peak}" />
    </section>`;
}
