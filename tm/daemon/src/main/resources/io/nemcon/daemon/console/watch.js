/** Watches the group for all pages: what is wrong, whether the node answers, and what has changed. */
import { get } from "./api.js";
import { now } from "./time.js";
import { leaderOf } from "./problems.js";

/** How often the node is asked for the status and the problems. */
const STATUS_MS = 5_000;
const LOST_MS = 2_000;

/** A busy group changes all the time. */
const SOON_MS = 2_000;
const REOPEN_MS = 5_000;

export class Watch {
    /**
     * @param seen called when there is something new to show
     * @param changed called with the topics of a change in the group; empty means that all may have changed
     */
    constructor(seen, changed) {
        this.seen = seen;
        this.changed = changed;
        this.status = null;
        this.health = null;
        this.unchecked = null;
        this.first = new Map();
        this.lostSince = null;
        this.heardAt = null;
    }

    start() {
        this.listen();
        this.look();
        document.addEventListener("visibilitychange", () => {
            this.listen();
            if (!document.hidden) {
                this.look();
                this.changed([]);
            }
        });
    }

    /**
     * Listens for changes while the page is seen: a browser has six connections to a node, for all its tabs. If that
     * fails, the look every few seconds finds changes too, only later.
     */
    listen() {
        clearTimeout(this.reopening);
        this.events?.close();
        this.live = false;
        if (document.hidden) {
            return;
        }
        const events = this.events = new EventSource("api/v1/events");
        events.addEventListener("changed", (event) => {
            this.hurry ??= setTimeout(() => {
                this.hurry = null;
                this.look();
            }, SOON_MS);
            this.changed(JSON.parse(event.data).topics ?? []);
        });
        events.addEventListener("open", () => {
            this.live = true;
            this.changed([]);
        });
        events.addEventListener("error", () => {
            if (this.live) {
                this.look(); // the node may be gone, or the session may have ended
            }
            this.live = false;
            if (events.readyState === EventSource.CLOSED) {
                this.reopening = setTimeout(() => this.listen(), REOPEN_MS);
            }
        });
    }

    async look() {
        clearTimeout(this.timer);
        const turn = this.turn = (this.turn ?? 0) + 1;
        if (!document.hidden) {
            await this.ask();
        }
        if (turn === this.turn) {
            this.timer = setTimeout(() => this.look(), this.lostSince ? LOST_MS : STATUS_MS);
        }
    }

    async ask() {
        try {
            this.status = await get("status");
            const leader = leaderOf(this.status)?.node;
            const back = this.lostSince !== null || leader !== this.leader;
            this.leader = leader;
            this.unchecked = this.lostSince === null ? this.unchecked : null;
            this.lostSince = null;
            this.heardAt = now();
            if (back || !this.live) {
                this.changed([]);
            }
        } catch {
            this.lostSince ??= now();
            this.health = null;
            this.unchecked = "Without an answer of this node, nothing is known of the group's problems.";
        }
        this.seen();
        if (!this.checking && !this.lostSince) {
            this.check();
        }
    }

    /** Asks for the problems. If that fails, the last result is not shown as if it were the present one. */
    async check() {
        this.checking = true;
        try {
            this.health = this.dated(await get("problems"));
        } catch (failed) {
            this.health = null;
            this.unchecked = `The group could not be checked: ${failed.message}`;
        }
        this.checking = false;
        this.seen();
    }

    /** Notes when this page first saw each problem, for those whose beginning the group does not know. */
    dated(health) {
        const at = new Date(now()).toISOString();
        const first = new Map();
        const problems = health.problems.map((problem) => {
            const key = `${problem.rule} ${problem.subject} ${problem.resource}`;
            first.set(key, this.first.get(key) ?? at);
            return { ...problem, key, seen: first.get(key) };
        });
        this.first = first;
        return { ...health, problems };
    }
}
