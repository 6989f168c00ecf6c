/** A chart of the commits and rollbacks in each minute of the last hour. The axes are text, which fits any width. */
import { h } from "./dom.js";
import { count, figure } from "./words.js";

const MINUTE = 60_000;
const MINUTES = 60;

/** Minutes between two labels of the time axis. */
const STEP = 15;

const HEIGHT = 100;

/** @param minutes rows of the API, oldest first */
export function decisions(minutes) {
    const end = Date.parse(minutes.at(-1).at) + MINUTE;
    const top = roundedUp(Math.max(...minutes.map(({ commits, rollbacks }) => commits + rollbacks)));
    const total = (field, word) => count(minutes.reduce((sum, minute) => sum + minute[field], 0), word);
    const words = [total("commits", "commit"), total("rollbacks", "rollback")];
    const since = timeOfDay(Date.parse(minutes[0].at));
    return h("figure", { class: "chart" },
        h("div", { class: "axis unit-y" }, "Transactions per minute"),
        h("div", { class: "axis y" }, [top, top / 2, 0].map((value) => h("span", {}, figure(value)))),
        h("svg", { viewBox: `0 0 ${MINUTES} ${HEIGHT}`, preserveAspectRatio: "none", role: "img",
            "aria-label": `${words.join(" and ")} since ${since}` },
            h("path", { class: "grid", d: `M0 0H${MINUTES}M0 ${HEIGHT / 2}H${MINUTES}` }),
            minutes.map((minute) => bar(minute, MINUTES - (end - Date.parse(minute.at)) / MINUTE, top))),
        h("div", { class: "axis x" }, Array.from({ length: MINUTES / STEP + 1 }, (_, place) =>
            h("span", {}, timeOfDay(end - (MINUTES - place * STEP) * MINUTE)))),
        h("figcaption", {}, h("span", {}, words[0]), " and ", h("span", { class: "second" }, words[1]), ` since ${since}`));
}

/** The top of the axis: 2, 4 or 10 times a power of ten, so that its half is a round number too. */
function roundedUp(value) {
    const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
    return [2, 4, 10].map((factor) => factor * power).find((top) => top >= value);
}

const timeOfDay = (at) => new Date(at).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });

/** Rollbacks stand on top of commits. A single one is still high enough to be seen. */
function bar({ at, commits, rollbacks }, place, top) {
    const height = (value) => (value === 0 ? 0 : Math.max(1, HEIGHT * value / top));
    const part = (kind, bottom, value) => h("rect", { class: kind, x: place + 0.1, width: 0.8, y: bottom - height(value), height: height(value) });
    return h("g", { key: at },
        h("title", {}, `${timeOfDay(Date.parse(at))}: ${count(commits, "commit")}, ${count(rollbacks, "rollback")}`),
        part("commits", HEIGHT, commits), part("rollbacks", HEIGHT - height(commits), rollbacks));
}
