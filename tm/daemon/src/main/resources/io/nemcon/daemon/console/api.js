/** Asks the node that this page came from. */
import { heardClock, now } from "./time.js";

const PATIENCE_MS = 20_000;
const UNAUTHORIZED = 401;
const NOT_FOUND = 404;
const PAGE_ROWS_MAX = 1000;

/** The browser would remove the names "." and ".." from an address, so they travel in a field. */
const DOTS = /\/(\.\.?)(?=\/|$)/;

/** An answer that is none: why, in the node's words. */
export class Failure extends Error {
    /** @param status of HTTP; 0 if the node did not answer at all */
    constructor(message, status, body) {
        super(message);
        this.status = status;
        this.body = body ?? {};
    }

    get lost() {
        return this.status === 0;
    }

    get missing() {
        return this.status === NOT_FOUND;
    }
}

/** Removes all that the user has seen, and loads the console anew, which then asks for a login. */
export function startOver() {
    document.title = "Nemcon";
    document.body.replaceChildren();
    location.reload();
}

function address(path, query = {}) {
    const filled = Object.entries(query).filter(([, value]) => value !== "" && value != null);
    const text = new URLSearchParams(filled).toString();
    return `api/v1/${path}${text && `?${text}`}`;
}

async function ask(method, path, query, body) {
    const name = DOTS.exec(path)?.[1];
    if (name) {
        return ask(method, path.replace(DOTS, "/-"), body ? query : { ...query, name }, body && { ...body, name });
    }
    let answer;
    let text;
    try {
        answer = await fetch(address(path, query), {
            method,
            body: body && JSON.stringify(body),
            headers: body ? { "Content-Type": "application/json" } : {},
            signal: AbortSignal.timeout(PATIENCE_MS),
        });
        text = await answer.text();
    } catch (failed) {
        const late = failed.name === "TimeoutError";
        throw new Failure(late ? `No answer within ${PATIENCE_MS / 1000} s` : "The node does not answer", 0);
    }
    heardClock(answer.headers.get("Date"));
    if (answer.status === UNAUTHORIZED && path !== "session") {
        startOver();
    }
    const json = parsed(text);
    if (!answer.ok) {
        throw new Failure(json?.error ?? `The node answered ${answer.status}`, answer.status, json);
    }
    return json ?? {};
}

/** An age holds only at the moment of the answer, so whatever has one also gets the time `since` when it began. */
function withBeginning(key, value) {
    return typeof value?.ageMs === "number" ? { ...value, since: new Date(now() - value.ageMs).toISOString() } : value;
}

function parsed(text) {
    try {
        return JSON.parse(text, withBeginning);
    } catch {
        return null;
    }
}

export const get = (path, query) => ask("GET", path, query);
export const post = (path, body) => ask("POST", path, {}, body);
export const remove = (path) => ask("DELETE", path);

/** Reads all pages of a list, whose rows are in this field. */
export async function getAll(path, field, query) {
    const rows = [];
    for (let page = { more: true }; page.more;) {
        page = await get(path, { ...query, after: page.next, limit: PAGE_ROWS_MAX });
        rows.push(...page[field]);
    }
    return rows;
}

/** Names may have any letters, slashes too. */
export const part = encodeURIComponent;
