// What the pages need beyond htmx: timers that refresh them, lists that get new rows, and the charts.
"use strict";
(() => {
  const TICK_MS = 4000;
  const SLOW_TICKS = 8;
  const body = document.body;

  // A hidden page sends no requests.
  let ticks = 0;
  setInterval(() => {
    if (document.hidden) return;
    htmx.trigger(body, "tick");
    if (++ticks % SLOW_TICKS === 0) htmx.trigger(body, "slow-tick");
  }, TICK_MS);

  // Says why the page may be out of date.
  const state = document.getElementById("link-state");
  const reasons = new Set();
  const LOST = "This broker does not respond";
  const SELECTED = "Paused while text is selected";
  const CROWDED = "Other windows have the live updates. Click here to get them";
  const say = (reason, applies) => {
    if (applies) reasons.add(reason); else reasons.delete(reason);
    state.textContent = [LOST, SELECTED, CROWDED].find((each) => reasons.has(each)) || "";
    state.classList.toggle("lost", reasons.has(LOST));
  };
  for (const event of ["htmx:sendError", "htmx:timeout"]) body.addEventListener(event, () => say(LOST, true));
  body.addEventListener("htmx:afterOnLoad", () => say(LOST, false));

  // A refresh replaces a section. It waits while text in it is selected, and keeps its tables scrolled.
  const parse = (html) => new DOMParser().parseFromString(html, "text/html");
  const tables = () => [...document.querySelectorAll(".wide")];
  let scrolled = [];
  body.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const selection = getSelection();
    const isRefresh = detail.requestConfig.elt === detail.target;
    const isSelected = isRefresh && !selection.isCollapsed && selection.containsNode(detail.target, true);
    say(SELECTED, isSelected);
    scrolled = tables().map((table) => table.scrollLeft);
    if (isSelected) {
      detail.shouldSwap = false;
      return;
    }
    // What the section has shown is no longer true, for example because its topic was deleted.
    const page = parse(detail.xhr.responseText);
    if (detail.isError || !page.getElementById(detail.target.id)) {
      detail.shouldSwap = false;
      const failed = Object.assign(document.createElement("p"), { className: "notice bad" });
      failed.textContent = "The request failed with status " + detail.xhr.status + ".";
      detail.target.replaceChildren(page.querySelector("main .notice") || failed);
    }
  });
  body.addEventListener("htmx:afterSwap", () => tables().forEach((table, i) => { table.scrollLeft = scrolled[i] || 0; }));

  // New rows are added at the top. If there are too many, the last ones are removed.
  const trim = (list) => {
    const most = Number(list.dataset.rowsMax);
    while (list.children.length > most) list.lastElementChild.remove();
    if (!list.children.length) list.textContent = "";
  };
  document.querySelectorAll("[data-rows-max]").forEach(trim);

  // A browser opens at most six connections to a broker, for all its tabs, and each stream takes one. So a page has
  // its stream only while it is visible, and while it is among the last three that have opened one.
  const follow = (list) => {
    const STREAMS_MAX = 3;
    const self = Math.random();
    const pages = new BroadcastChannel("streams");
    const later = new Set();
    let stream = null;
    const close = () => {
      if (!stream) return;
      stream.close();
      stream = null;
      delete list.dataset.open;
      pages.postMessage({ page: self, follows: false });
    };
    const open = () => {
      later.clear();
      say(CROWDED, false);
      pages.postMessage({ page: self, follows: true });
      stream = new EventSource(list.dataset.stream);
      stream.onopen = () => {
        list.dataset.open = "";
        say(LOST, false);
      };
      // The browser connects again by itself, unless the broker has refused the stream.
      stream.onerror = ({ target }) => (target.readyState === EventSource.CLOSED ? close() : say(LOST, true));
      stream.addEventListener("rows", ({ data }) => {
        const before = list.children.length;
        list.insertAdjacentHTML("afterbegin", data);
        [...list.children].slice(0, list.children.length - before).forEach((row) => row.classList.add("new"));
        trim(list);
        htmx.trigger(body, "rows");
      });
    };
    // The page is read again for the rows that it has missed.
    let resuming = false;
    const resume = async () => {
      if (stream || resuming || document.hidden) return;
      resuming = true;
      try {
        const section = document.querySelector("section[hx-get]");
        const answer = await fetch(section ? section.getAttribute("hx-get") : location.href);
        const rows = parse(await answer.text()).querySelector("[data-stream]");
        if (!rows || document.hidden) return;
        list.replaceChildren(...rows.children);
        open();
        htmx.trigger(body, "rows");
      } catch (lost) {
        say(LOST, true);
      } finally {
        resuming = false;
      }
    };
    pages.onmessage = ({ data }) => {
      if (data.follows) later.add(data.page); else later.delete(data.page);
      if (stream && later.size >= STREAMS_MAX) {
        close();
        say(CROWDED, true);
      }
    };
    document.addEventListener("visibilitychange", () => (document.hidden ? close() : resume()));
    for (const event of ["focus", "click"]) addEventListener(event, () => reasons.has(CROWDED) && resume());
    body.addEventListener("slow-tick", () => later.size < STREAMS_MAX && resume());
    // For about 15 seconds, a browser keeps the pages that the user has left, and their connections.
    addEventListener("pagehide", close);
    if (!document.hidden) open();
  };
  document.querySelectorAll("[data-stream]").forEach(follow);
  addEventListener("pageshow", (event) => event.persisted && location.reload());

  document.addEventListener("keydown", (event) => {
    const box = document.querySelector("input[type=search]");
    if (event.key === "/" && box && !/^(INPUT|TEXTAREA)$/.test(document.activeElement.tagName)) {
      event.preventDefault();
      box.focus();
    }
  });

  // Charts.
  const charts = [...document.querySelectorAll(".chart")];
  if (!charts.length) return;
  const KEPT_MS = 10 * 60 * 1000;
  const NAMES = { recordsIn: "Written", bytesIn: "Written", bytesOut: "Read" };
  const COLOURS = { recordsIn: "--accent", bytesIn: "--accent", bytesOut: "--change" };
  const samples = new Map(); // by broker
  let newest = 0;

  const short = (units, step) => (value) => {
    if (value == null) return "–";
    let unit = 0;
    while (Math.abs(value) >= step && unit < units.length - 1) { value /= step; unit++; }
    return (value < 10 && value % 1 ? value.toFixed(1) : Math.round(value)) + units[unit];
  };
  const asCount = short(["", "k", "M", "G"], 1000);
  const asBytes = short([" B", " KiB", " MiB", " GiB"], 1024);

  // The brokers take their samples at different times. Rounding makes it possible to add them up.
  const data = (chart) => {
    const only = chart.dataset.broker;
    const series = chart.dataset.chart.split(" ");
    const told = [...samples].filter(([broker]) => !only || String(broker) === only).map(([, all]) => all);
    const every = 2000;
    const sums = new Map();
    for (const all of told) {
      for (const sample of all) {
        const at = Math.round(sample.timeMs / every) * every;
        const sum = sums.get(at) || series.map(() => 0);
        series.forEach((name, i) => { sum[i] += sample[name]; });
        sums.set(at, sum);
      }
    }
    const times = [...sums.keys()].sort((a, b) => a - b);
    return [times.map((at) => at / 1000), ...series.map((name, i) => times.map((at) => sums.get(at)[i]))];
  };

  const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  const draw = (chart) => {
    const bytes = chart.dataset.chart.startsWith("bytes");
    const write = bytes ? asBytes : asCount;
    const axis = { stroke: colour("--soft"), grid: { stroke: colour("--line"), width: 1 }, ticks: { show: false } };
    const plot = new uPlot({
      width: chart.clientWidth,
      height: 185,
      tzDate: (ts) => uPlot.tzDate(new Date(ts * 1000), "Etc/UTC"),
      cursor: { y: false, drag: { x: false, y: false } },
      scales: { y: { range: (u, min, max) => [0, Math.max(max * 1.1, 1)] } },
      axes: [{ ...axis, values: "{HH}:{mm}" , space: 70 }, { ...axis, size: 64, values: (u, all) => all.map(write) }],
      series: [{ value: "{HH}:{mm}:{ss}" }, ...chart.dataset.chart.split(" ").map((name, i) => ({
        label: NAMES[name],
        stroke: colour(COLOURS[name]),
        width: 2,
        dash: i ? [6, 4] : undefined,
        fill: i ? undefined : colour("--accent-soft"),
        points: { show: false },
        value: (u, value) => write(value),
      }))],
    }, data(chart), chart);
    chart.plot = plot;
  };
  const redraw = () => charts.forEach((chart) => {
    if (chart.plot) chart.plot.destroy();
    draw(chart);
  });

  const look = async () => {
    if (document.hidden && newest) return;
    try {
      const answer = await fetch("/api/traffic?since=" + newest);
      if (!answer.ok) return;
      for (const broker of (await answer.json()).brokers) {
        const all = (samples.get(broker.broker) || []).concat(broker.samples.filter((sample) => {
          const known = samples.get(broker.broker);
          return !known || !known.length || sample.timeMs > known[known.length - 1].timeMs;
        }));
        const last = all.length ? all[all.length - 1].timeMs : 0;
        samples.set(broker.broker, all.filter((sample) => sample.timeMs > last - KEPT_MS));
      }
      const ends = [...samples.values()].filter((all) => all.length).map((all) => all[all.length - 1].timeMs);
      if (ends.length) newest = Math.max(0, Math.min(...ends.filter((end) => end > Math.max(...ends) - 60000)) - 1000);
      charts.forEach((chart) => chart.plot && chart.plot.setData(data(chart)));
    } catch (lost) {
      say(LOST, true);
    }
  };
  redraw();
  look();
  body.addEventListener("tick", look);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
  let width = innerWidth;
  addEventListener("resize", () => {
    if (innerWidth !== width) {
      width = innerWidth;
      redraw();
    }
  });
})();
