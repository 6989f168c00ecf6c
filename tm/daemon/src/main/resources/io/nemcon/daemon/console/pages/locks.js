/** Locks with their holders and waiters, and who waits for whom. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { since } from "../time.js";
import { button, filters, heading, named, section, state, table, to } from "../parts.js";
import { CLAIMS, CLAIM_HELP, count, figure } from "../words.js";
import { commands } from "../commands.js";
import { graph } from "../graph.js";

const WAITS_MAX = 100;

/** Waits in databases are not in the group's log, so no event announces them. */
const ROW_WAITS_EVERY_MS = 2000;

export const locks = {
    title: "Locks",
    topics: ["locks"],
    list: (route) => ({
        path: "locks",
        field: "locks",
        label: "Locks by name",
        key: (lock) => lock.lock,
        href: (lock) => to.one("locks", lock.lock),
        query: () => ({ prefix: route.query.prefix }),
        columns: [
            { name: "Lock", at: "main", width: "minmax(9rem, 2fr)", cell: (lock) => lock.lock },
            { name: "State", at: "side", width: "8.5rem", cell: ({ holders }) => (holders[0] ? state(CLAIMS[holders[0].state]) : "free") },
            { name: "Holder", at: "meta", width: "minmax(8rem, 2fr)", cell: holderOf },
            { name: "Held for", width: "5rem", cell: ({ holders }) => (holders[0] ? since(holders[0].since) : "–") },
            { name: "Waiting", at: "end", width: "5.5rem", unit: "waiting", cell: ({ waiterCount }) => figure(waiterCount) },
        ],
        none: () => (route.query.prefix ? "No held lock has a name with this prefix." : "Nobody holds a lock."),
    }),
    every: ROW_WAITS_EVERY_MS,
    load: async () => {
        const [{ locks: awaited }, { waits }] = await Promise.all([get("waits", { limit: WAITS_MAX }), get("row-waits")]);
        return { awaited, waits, any: awaited.length + waits.length > 0 };
    },
    view: ({ route, rows, data }) => [
        heading("Locks"),
        data.any && section("Who waits for whom", graph(data.awaited, data.waits)),
        data.any && h("h2", {}, "All locks"),
        filters(route, [{ name: "prefix", label: "Name begins with" }]),
        rows.element,
    ],
};

function holderOf({ holders, holderCount }) {
    return holders.length === 0 ? "nobody" : `${holders[0].name}${holderCount > 1 ? ` and ${holderCount - 1} more` : ""}`;
}

export const lock = {
    title: (id) => `Lock ${id}`,
    topics: ["locks"],
    load: (id) => get(`locks/${part(id)}`),
    view: ({ data, act }) => [
        heading(["Lock ", named(data.lock)], data.holders[0] && state(CLAIMS[data.holders[0].state]),
            data.permits && h("p", { class: "none" }, `A semaphore of ${count(data.permits, "permit")}.`)),
        section("Holders", data.holders.length === 0 ? h("p", {}, "Nobody") : claimants(data.holders, data.holderCount, "Holders"),
            data.holders.filter((one) => CLAIM_HELP[one.state]).slice(0, 1).map((one) => h("p", {}, CLAIM_HELP[one.state]))),
        section("Waiters, in queue order", data.waiters.length === 0 ? h("p", {}, "Nobody")
            : claimants(data.waiters, data.waiterCount, "Waiters")),
        act && data.holders.length > 0 && h("div", { class: "buttons" }, button("Force release…", () => act(release(data)))),
    ],
};

function claimants(all, total, label) {
    return [
        table(["Process", "State", "Age", "Mode", "Transaction", "Note"], all.map((one) => [
            h("b", {}, one.name),
            state(CLAIMS[one.state], CLAIM_HELP[one.state]),
            since(one.since),
            one.permits > 1 ? count(one.permits, "permit") : one.alone ? "exclusive" : "shared",
            one.transaction ? `#${one.transaction}` : "none",
            one.note,
        ]), label),
        total > all.length && h("p", { class: "none" }, `And ${figure(total - all.length)} more.`),
    ];
}

function release({ lock: name, holders, holderCount, releaseToken }) {
    const names = holders.map((one, place) => [place > 0 && (place === holders.length - 1 ? " and " : ", "), named(one.name)]);
    const others = holderCount - holders.length;
    return {
        title: "Forcibly release the lock",
        verb: "Release",
        effect: [names, " can no longer commit under lock ", named(name),
            others > 0 ? `. ${count(others, "later holder keeps", "later holders keep")} it.` : ". The next waiter gets the lock."],
        path: `locks/${part(name)}/release`,
        body: { token: releaseToken },
        command: () => commands.release(name, releaseToken),
        done: "The lock is released",
    };
}
