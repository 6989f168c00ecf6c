/** The page that is shown now: reads what it needs, and again when that has changed in the group. */
import { h } from "./dom.js";
import { now } from "./time.js";
import { heading } from "./parts.js";
import { sentence } from "./words.js";
import { Rows } from "./rows.js";

/** Reading takes at most a tenth of the time, however much changes. */
const REST_SHARE = 10;
const REST_MIN_MS = 300;

/** Who types a filter presses the next key before this has passed. */
const TYPING_MS = 150;

export class Page {
    /**
     * @param definition of the page: `title`, `topics`, `view`, and what it reads: `load`, `list`, or both. With
     *     `every` it is read again after so many milliseconds, for what changes without an entry in the group's log
     * @param watch has the status and the problems of the group
     * @param draw draws everything again
     * @param position to which it returns once it is read; see {@link position}
     */
    constructor(definition, route, watch, draw, position) {
        this.definition = definition;
        this.route = route;
        this.draw = draw;
        this.wantedPosition = position;
        this.key = `${route.name} ${route.id ?? ""}`;
        this.rows = definition.list && new Rows(definition.list(route, watch));
        this.data = null;
        this.failed = null;
        this.missing = null;
        this.readAt = null;
        this.read();
    }

    title() {
        const { title } = this.definition;
        return typeof title === "function" ? title(this.route.id) : title;
    }

    /** Other filters for the same page. What it shows stays until the group has answered. */
    turnTo(route) {
        Object.assign(this.route, route);
        this.rows?.forget();
        this.draw();
        clearTimeout(this.typing);
        this.typing = setTimeout(() => this.read(), TYPING_MS);
    }

    changed(topics) {
        if (topics.length === 0 || topics.some((topic) => this.definition.topics?.includes(topic))) {
            this.wanted = true;
            this.plan(0);
        }
    }

    plan(delay) {
        if (!this.planned && !this.reading && !document.hidden) {
            this.planned = setTimeout(() => {
                this.planned = null;
                this.read();
            }, Math.max(delay, (this.restUntil ?? 0) - Date.now()));
        }
    }

    async read() {
        const turn = this.turn = (this.turn ?? 0) + 1;
        this.wanted = false;
        this.reading = true;
        const began = Date.now();
        try {
            const [data] = await Promise.all([this.definition.load?.(this.route.id, this.route.query), this.rows?.refresh()]);
            if (turn !== this.turn) {
                return;
            }
            this.data = data;
            this.failed = null;
            this.missing = null;
            this.readAt = now();
        } catch (problem) {
            if (turn !== this.turn) {
                return;
            }
            this.missing = problem.missing ? problem.message : null;
            this.failed = problem.missing ? null : problem.message;
            this.data = problem.missing ? null : this.data;
        }
        this.reading = false;
        this.restUntil = Date.now() + Math.max(REST_MIN_MS, (Date.now() - began) * REST_SHARE);
        if (!this.closed) {
            this.draw();
            this.returnToPosition();
            if (this.wanted) {
                this.plan(0);
            } else if (this.definition.every) {
                clearTimeout(this.next);
                this.next = setTimeout(() => this.plan(0), this.definition.every);
            }
        }
    }

    /** Where the window is, and which row the keyboard has selected. */
    position() {
        return this.wantedPosition ?? { y: scrollY, row: this.rows?.active ?? -1 };
    }

    async returnToPosition() {
        const position = this.wantedPosition;
        this.wantedPosition = null;
        if (position) {
            await this.rows?.readAsFarAs(position.y, () => this.closed).catch(() => {}); // the banner says why it has failed
            if (!this.closed) {
                scrollTo(0, position.y);
                this.rows?.select(position.row);
            }
        }
    }

    view(context) {
        const { definition, data, rows, route } = this;
        if (this.missing) {
            return [heading(this.title()), h("div", { class: "empty" }, sentence(this.missing))];
        }
        if (definition.load && !data) {
            return [heading(this.title()), !this.failed && h("p", { class: "none" }, "Loading")];
        }
        return definition.view({ ...context, data, rows, route });
    }

    drawn() {
        this.rows?.draw();
    }

    scrolled() {
        this.rows?.scrolled();
    }

    close() {
        this.closed = true;
        this.turn++;
        clearTimeout(this.planned);
        clearTimeout(this.next);
        clearTimeout(this.typing);
    }
}
