/**
 * A list that may have many thousands of rows: read from the group page by page as one comes near its end, and drawn
 * only where the window is.
 */
import { h, patch } from "./dom.js";
import { get } from "./api.js";
import { figure } from "./words.js";

const PAGE_ROWS = 400;

/** Rows below the window that are read before one comes there. */
const AHEAD = 200;

/** Rows that are drawn above and below the window. */
const MARGIN = 12;

const phone = matchMedia("(max-width: 44rem)");
const ROW_PX = { desk: 36, phone: 58 };
const rowPx = () => (phone.matches ? ROW_PX.phone : ROW_PX.desk);

/**
 * What a list shows.
 *
 * @typedef {object} Listing
 * @property {string} path of the API
 * @property {(path, query) => Promise<object>} [get] asks the API in a way of its own
 * @property {string} field of the answer that has the rows
 * @property {(row) => string} key
 * @property {(row) => string} [href] page of a row
 * @property {() => object} query the filters as they are now
 * @property {(row) => boolean} [keep] a filter that the group doesn't know
 * @property {boolean} [keepsFirst] whether all rows that it keeps come before the others, so that the rest is not read
 * @property {string} label
 * @property {{name, at, width, cell, unit}[]} columns; `at` is the cell's place on a phone: main, side, meta or end,
 *     and `unit` says there what the columns' names say elsewhere
 * @property {() => *} none what is said instead of rows
 */
export class Rows {
    /** @param {Listing} listing */
    constructor(listing) {
        this.listing = listing;
        this.element = document.createElement("div");
        this.element.className = "rows";
        this.element.addEventListener("focusin", (event) => {
            const row = event.target.closest("[data-place]");
            this.active = row ? Number(row.dataset.place) : this.active;
            this.activeKey = row ? this.listing.key(this.rows[this.active]) : this.activeKey;
        });
        this.active = -1;
        this.window = { first: 0, last: 0 };
        this.pages = [{ after: "", rows: [], stale: true }];
    }

    get rows() {
        return this.pages.flatMap((page) => page.rows);
    }

    /** The filters are others now. What was read is shown until the group has answered. */
    forget() {
        this.pages = [{ ...this.pages[0], stale: true }];
    }

    /** Something has changed: reads again what is near the window, and the rest when the window comes there. */
    refresh() {
        this.pages.forEach((page) => {
            page.stale = true;
        });
        return this.renew();
    }

    renew() {
        this.renewing ??= this.readAll().finally(() => {
            this.renewing = null;
        });
        return this.renewing;
    }

    async readAll() {
        const { listing } = this;
        for (let page = this.due(); page; page = this.due()) {
            page.stale = false;
            let answer;
            try {
                answer = await (listing.get ?? get)(listing.path, { ...listing.query(), after: page.after, limit: PAGE_ROWS });
            } catch (failed) {
                page.stale = true;
                throw failed;
            }
            if (this.pages.includes(page)) {
                const rows = answer[listing.field];
                const over = !answer.more || (listing.keepsFirst && !rows.every(listing.keep));
                this.take(page, listing.keep ? rows.filter(listing.keep) : rows, over ? null : answer.next);
                this.draw();
            }
        }
    }

    /** Returns a page near the window that is not up to date. */
    due() {
        let end = 0;
        return this.pages.find((page) => {
            const begin = end;
            end += page.rows.length;
            return page.stale && begin <= this.window.last + AHEAD && end >= this.window.first;
        });
    }

    /** Rows come and go, so a page may now begin or end elsewhere, and have rows of those after it. */
    take(page, rows, next) {
        const after = this.pages.slice(this.pages.indexOf(page) + 1);
        const keys = new Set(rows.map(this.listing.key));
        Object.assign(page, { rows, read: true });
        if (next === null) {
            this.pages = this.pages.slice(0, this.pages.indexOf(page) + 1);
        } else if (after.length === 0) {
            this.pages.push({ after: next, rows: [], stale: true });
        } else {
            after.forEach((other) => {
                other.rows = other.rows.filter((row) => !keys.has(this.listing.key(row)));
            });
            after[0].stale ||= after[0].after !== next;
            after[0].after = next;
        }
    }

    draw() {
        if (!this.pages[0].read) {
            patch(this.element, h("p", { class: "none" }, "Loading"));
            return;
        }
        const { rows } = this;
        const more = !this.pages.at(-1).read;
        if (rows.length === 0 && !more) {
            patch(this.element, h("div", { class: "empty" }, this.listing.none()));
            return;
        }
        const { columns, label } = this.listing;
        const px = rowPx();
        const shift = this.shiftOfFocus(rows);
        this.active += shift;
        const above = shift * px - this.element.getBoundingClientRect().top;
        const first = Math.max(0, Math.min(rows.length, Math.floor(above / px)) - MARGIN);
        const last = Math.min(rows.length, Math.ceil((above + innerHeight) / px) + MARGIN);
        this.window = { first, last };
        const total = figure(rows.length) + (more ? " and more" : "");
        patch(this.element,
            h("p", { class: "total" }, `${total} shown`),
            h("div", {
                role: "table",
                "aria-label": label,
                "aria-rowcount": more ? -1 : rows.length + 1,
                css: { "--columns": columns.map(({ width }) => width ?? "minmax(0, 1fr)").join(" ") },
            },
            h("div", { role: "rowgroup", class: "names" }, h("div", { role: "row", "aria-rowindex": 1 },
                columns.map(({ name, at }) => h("div", { role: "columnheader", class: at }, name)))),
            h("div", { role: "rowgroup" },
                h("div", { key: "above", class: "gap", role: "none", css: { height: `${first * px}px` } }),
                rows.slice(first, last).map((row, place) => this.row(row, first + place)),
                h("div", {
                    key: "below", class: "gap", role: "none", css: { height: `${Math.max(0, rows.length - last) * px}px` },
                }))));
        if (shift !== 0) {
            scrollBy(0, shift * px);
        }
        if (this.due()) {
            this.renew().catch(() => {}); // the banner says that the group does not answer
        }
    }

    /** Returns by how many places the selected row has moved, because others have come or gone above it. */
    shiftOfFocus(rows) {
        const place = this.element.contains(document.activeElement)
            ? rows.findIndex((row) => this.listing.key(row) === this.activeKey) : -1;
        return place < 0 ? 0 : place - this.active;
    }

    /** Reads on until the window can be scrolled to this position, or the list ends. */
    async readAsFarAs(y, isCancelled) {
        while (!isCancelled() && this.rows.length * rowPx() < y + innerHeight && !this.pages.at(-1).read) {
            this.window = { first: this.rows.length, last: this.rows.length };
            await this.renew();
        }
    }

    /** Gives the focus to the row at this place if it is in the window. */
    select(place) {
        this.draw();
        const link = this.element.querySelector(`[data-place="${place}"] a`);
        const { top = -1, bottom } = link?.getBoundingClientRect() ?? {};
        if (top >= 0 && bottom <= innerHeight) {
            link.focus({ preventScroll: true });
        }
    }

    /** Draws again only if the window shows what is not drawn yet. */
    scrolled() {
        const px = rowPx();
        const above = -this.element.getBoundingClientRect().top;
        const { first, last } = this.window;
        if (above < first * px || above + innerHeight > last * px) {
            this.draw();
        }
    }

    row(row, place) {
        const { columns, key, href } = this.listing;
        const page = href?.(row);
        const open = (event) => {
            if (page && !event.target.closest("a, button") && getSelection().isCollapsed) {
                location.hash = page;
            }
        };
        return h("div", {
            key: `row ${key(row)}`,
            role: "row",
            class: page ? "row opens" : "row",
            "aria-rowindex": place + 2,
            "data-place": place,
            onclick: open,
        }, columns.map(({ at, cell, unit }) => h("div", { role: "cell", class: at },
            page && at === "main" ? h("a", { href: page }, cell(row)) : cell(row),
            unit && h("span", { class: "unit", "aria-hidden": "true" }, ` ${unit}`))));
    }

    /** Moves the focus up or down, and the window with it. */
    move(by) {
        const { length } = this.rows;
        if (length === 0) {
            return;
        }
        const place = Math.max(0, Math.min(length - 1, this.active + by));
        const find = () => this.element.querySelector(`[data-place="${place}"] a`);
        if (!find()) {
            scrollTo(0, scrollY + this.element.getBoundingClientRect().top + place * rowPx() - innerHeight / 2);
            this.draw();
        }
        find()?.focus({ preventScroll: true });
        find()?.scrollIntoView({ block: "nearest" });
    }
}
