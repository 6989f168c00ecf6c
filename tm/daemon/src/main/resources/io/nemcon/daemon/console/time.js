/** Times: shown as ages that go on by themselves, with the exact time as title. */
import { h } from "./dom.js";

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Smaller differences are the way of the answer, or the rest of a second. */
const DRIFT_MIN = 3 * SECOND;

let ahead = 0;

/** The node's clock counts, because the times come from there: the one of a phone may be wrong. */
export function now() {
    return Date.now() + ahead;
}

/** Takes the node's time from an answer. */
export function heardClock(date) {
    const difference = Date.parse(date) - Date.now();
    if (!Number.isNaN(difference)) {
        ahead = Math.abs(difference) < DRIFT_MIN ? 0 : difference;
    }
}

/** The largest unit tells enough: 42 s, 5 min, 3 h, 9 d. */
export function length(ms) {
    if (ms < 2 * MINUTE) {
        return `${Math.max(0, Math.floor(ms / SECOND))} s`;
    }
    if (ms < 2 * HOUR) {
        return `${Math.floor(ms / MINUTE)} min`;
    }
    return ms < 2 * DAY ? `${Math.floor(ms / HOUR)} h` : `${Math.floor(ms / DAY)} d`;
}

export function exact(iso) {
    const local = new Date(iso).toLocaleString([], { dateStyle: "medium", timeStyle: "medium" });
    return `${local} (${iso.replace("T", " ").replace("Z", " UTC")})`;
}

/** How long something lasts: since then until now. */
export function since(iso, words = "") {
    if (!iso) {
        return h("span", { class: "none" }, "–");
    }
    const text = length(now() - Date.parse(iso)) + words;
    return h("time", { datetime: iso, title: exact(iso), "data-words": words }, text);
}

export const ago = (iso) => since(iso, " ago");

/** The time of day, and the date unless it is today's. */
export function clock(iso) {
    const at = new Date(iso);
    const today = at.toDateString() === new Date(now()).toDateString();
    const text = at.toLocaleString([], { ...(today ? {} : { dateStyle: "medium" }), timeStyle: "medium" });
    return h("span", { title: exact(iso) }, text);
}

/** Lets all ages on the page go on. */
export function tick() {
    for (const time of document.querySelectorAll("time[data-words]")) {
        const text = length(now() - Date.parse(time.dateTime)) + time.dataset.words;
        if (time.firstChild.data !== text) {
            time.firstChild.data = text;
        }
    }
}
