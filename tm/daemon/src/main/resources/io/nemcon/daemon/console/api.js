/** Asks the node that this page came from. */
import { heardClock } from "./time.js";

const PATIENCE_MS = 20_000;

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
}

function address(path, query = {}) {
    const filled = Object.entries(query).filter(([, value]) => value !== "" && value != null);
    const text = new URLSearchParams(filled).toString();
    return `api/v1/${path}${text && `?${text}`}`;
}

async function ask(method, path, query, body) {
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
    const json = parsed(text);
    if (!answer.ok) {
        throw new Failure(json?.error ?? `The node answered ${answer.status}`, answer.status, json);
    }
    return json ?? {};
}

function parsed(text) {
    try {
        return JSON.parse(text);
    } catch {
        return null;
    }
}

export const get = (path, query) => ask("GET", path, query);
export const post = (path, body) => ask("POST", path, {}, body);
export const remove = (path) => ask("DELETE", path);

/** Names may have any letters, slashes too. */
export const part = encodeURIComponent;
