/** Watches the group for all pages: what is wrong, whether the node answers, and what has changed. */
import { get } from "./api.js";
import { now } from "./time.js";
import { leaderOf, problems } from "./problems.js";

/** What is looked through for problems, with the rows that are read of each. */
const REST = { incidents: 200, transactions: 200, resources: 1000, services: 1000, waits: 200 };
const UNAUTHORIZED = 401;

/** How often the nodes are asked how they are, and the rest if nothing has changed. */
const STATUS_MS = 5_000;
const REST_MS = 30_000;
const LOST_MS = 2_000;

/** A busy group changes all the time. */
const SOON_MS = 2_000;
const REOPEN_MS = 5_000;

export class Watch {
    /**
     * @param seen called when there is something new to show
     * @param denied called when somebody has to log in again
     * @param changed called with the topics of a change in the group; empty means that all may have changed
     */
    constructor(seen, denied, changed) {
        this.denied = denied;
        this.seen = seen;
        this.changed = changed;
        this.answers = {};
        this.found = [];
        this.first = new Map();
        this.lostSince = null;
        this.heardAt = null;
        this.stale = true;
        this.restAt = 0;
    }

    start() {
        this.listen();
        this.look();
        document.addEventListener("visibilitychange", () => {
            this.listen();
            if (!document.hidden) {
                this.stale = true;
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
            this.stale = true;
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
            this.answers.status = await get("status");
            const leader = leaderOf(this.answers.status)?.node;
            const back = this.lostSince !== null || leader !== this.leader;
            this.leader = leader;
            this.lostSince = null;
            this.heardAt = now();
            if (back || !this.live) {
                this.stale = true;
                this.changed([]);
            }
        } catch (failed) {
            if (failed.status === UNAUTHORIZED) {
                this.denied();
            } else {
                this.lostSince ??= now();
            }
        }
        this.tell();
        const old = this.stale || now() - this.restAt > REST_MS;
        if (old && !this.resting && !this.lostSince && this.leader) { // nobody else can answer
            this.rest();
        }
    }

    /** What can't be had now stays as it was: the page says that there is no leader. */
    async rest() {
        this.resting = true;
        this.stale = false;
        this.restAt = now();
        const wanted = Object.keys(REST);
        const had = await Promise.allSettled(wanted.map((path) => get(path, { limit: REST[path] })));
        had.forEach((answer, place) => {
            if (answer.status === "fulfilled") {
                this.answers[wanted[place]] = answer.value;
            } else {
                this.stale = true;
            }
        });
        this.resting = false;
        this.tell();
    }

    /** Whether enough was heard to say that nothing is wrong. */
    get sure() {
        return this.found.length > 0 || this.answers.incidents !== undefined;
    }

    tell() {
        const at = new Date(now()).toISOString();
        const first = new Map();
        this.found = problems(this.answers, now()).map((problem) => {
            first.set(problem.key, this.first.get(problem.key) ?? at);
            return problem.since ? problem : { ...problem, seen: first.get(problem.key) };
        });
        this.first = first;
        this.seen();
    }
}
