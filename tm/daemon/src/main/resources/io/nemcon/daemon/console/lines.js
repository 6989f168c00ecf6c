/** Small lines of the last hour. The words below each say what matters, for those who don't see the line too. */
import { h } from "./dom.js";
import { now } from "./time.js";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** Agents tell something every few seconds: after a longer silence the line is interrupted. */
const GAP = 1.5 * MINUTE;

const WIDTH = 360;
const HEIGHT = 48;

/**
 * Draws one or two numbers over the last hour; nothing if there are none.
 *
 * @param points minutes, each with its time `at`
 * @param numbers [name of the field, words for its highest value] each
 * @param limit that the line is drawn against; null if there is none
 */
export function lines(title, points, numbers, limit = null) {
    const told = numbers.map(([field, words]) => ({ field, words, points: points.filter((point) => point[field] != null) }))
        .filter((one) => one.points.length > 0);
    if (told.length === 0) {
        return null;
    }
    const highest = (one) => Math.max(...one.points.map((point) => point[one.field]));
    const top = Math.max(1, limit ?? 0, ...told.map(highest));
    const words = told.map((one) => one.words(highest(one)));
    return h("figure", { key: title },
        h("h3", {}, title),
        h("svg", { viewBox: `0 -2 ${WIDTH} ${HEIGHT + 4}`, preserveAspectRatio: "none", role: "img",
            "aria-label": `${title} in the last hour: ${words.join(", ")}` },
            limit !== null && h("path", { class: "limit", d: `M0 ${height(limit, top)}H${WIDTH}` }),
            told.map((one, place) => h("path", { key: one.field, class: place ? "second" : "first", d: steps(one, top) }))),
        h("figcaption", {}, words.map((text, place) => [place > 0 && ", ", h("span", { class: place ? "second" : "first" }, text)])));
}

const height = (value, top) => (HEIGHT * (1 - value / top)).toFixed(1);

/** Each point holds for its minute. */
function steps({ field, points }, top) {
    let before = -Infinity;
    return points.map((point) => {
        const at = Date.parse(point.at);
        const joined = at - before < GAP;
        before = at;
        return `${joined ? "L" : "M"}${across(at)} ${height(point[field], top)}H${across(at + MINUTE)}`;
    }).join("");
}

const across = (at) => Math.min(WIDTH, Math.max(0, WIDTH * (1 - (now() - at) / HOUR))).toFixed(1);
