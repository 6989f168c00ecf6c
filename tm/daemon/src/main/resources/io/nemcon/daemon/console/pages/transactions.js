/** Transactions that are not finished, and one of them as a time line. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { ago, clock, now, since } from "../time.js";
import { button, facts, filters, heading, icon, link, section, state, to } from "../parts.js";
import { commands } from "../commands.js";
import { TRANSACTION_STATES, count, sentence, shortId, some } from "../words.js";

/** Agents report on their databases without an event. */
const SCANS_MS = 3_000;

const AGES = [["", "any"], ["60", "over 1 min"], ["600", "over 10 min"], ["3600", "over 1 h"], ["86400", "over 1 d"]];
const STATES = [
    ["", "all"], ["COMMITTED", "Committing"], ["ABORTED", "Rolling back"], ["PENDING", "In doubt"], ["FORGOTTEN", "Needs an operator"],
];

export const outcome = (tx) => state(TRANSACTION_STATES[tx.state] ?? { level: "off", text: tx.state }, tx.summary);

export const transactions = {
    title: "Transactions",
    topics: ["transactions", "resources"],
    every: SCANS_MS,
    load: () => get("transactions", { limit: 1 }),
    list: (route) => ({
        path: "transactions",
        field: "transactions",
        label: "Unfinished transactions, oldest first",
        key: (tx) => tx.tx,
        href: (tx) => to.one("transactions", tx.tx),
        query: () => {
            const { state: wanted, app, resource } = route.query;
            return { state: wanted, app, resource };
        },
        keepsFirst: true,
        keep: (tx) => !route.query.age || (tx.since && now() - Date.parse(tx.since) > route.query.age * 1000),
        columns: [
            { name: "Transaction", at: "main", width: "minmax(9rem, 2fr)", cell: (tx) => h("span", { title: tx.tx }, shortId(tx.tx)) },
            { name: "State", at: "side", width: "10.5rem", cell: outcome },
            { name: "Since", at: "end", width: "5rem", cell: (tx) => since(tx.since) },
            { name: "Application", at: "meta", width: "minmax(6rem, 1.5fr)", cell: (tx) => tx.owner.name ?? "unknown" },
            { name: "Unfinished", width: "6.5rem", cell: (tx) => `${tx.unfinished} of ${tx.branches}` },
            { name: "Databases", width: "minmax(6rem, 2fr)", cell: (tx) => tx.resources.join(", ") },
        ],
        none: () => (Object.values(route.query).some(Boolean)
            ? "No unfinished transaction matches these filters."
            : "The group knows of no unfinished transaction."),
    }),
    view: ({ route, rows, data }) => [
        heading("Transactions", null, h("p", { class: "none" },
            "Decided or prepared, and not finished in every database. Active transactions are known only to their applications.")),
        data.warning && h("p", { class: "trouble" }, icon("warn"), h("span", {}, h("b", {}, "This list may be incomplete. "), data.warning)),
        search(),
        filters(route, [
            { name: "state", label: "State", options: STATES },
            { name: "age", label: "Age", options: AGES },
            { name: "app", label: "Application" },
            { name: "resource", label: "Database" },
        ]),
        rows.element,
    ],
};

/** Opens a transaction by its id, also one that is finished and so is not in the list. */
function search() {
    const find = (event) => {
        event.preventDefault();
        location.hash = to.one("transactions", event.target.elements.tx.value.trim());
    };
    return h("form", { key: "search", class: "filters search", onsubmit: find },
        h("label", {}, h("span", {}, "Id of a transaction or of a branch"),
            h("input", { name: "tx", type: "search", required: true, pattern: ".*\\S.*", autocomplete: "off", spellcheck: "false" })),
        h("button", { type: "submit" }, "Find"));
}

export const databaseLinks = (names) => names.map((name, place) => [place > 0 && ", ", link(to.one("databases", name), name)]);

export const transaction = {
    title: (id) => `Transaction ${shortId(id)}`,
    topics: ["transactions", "incidents"],
    every: SCANS_MS,
    load: (id) => get(`transactions/${part(id)}`),
    view: ({ data: tx, route, act }) => [
        // Without its group, the short name of an unknown id could be that of another transaction.
        heading(`Transaction ${tx.state === "UNKNOWN" ? route.id : shortId(tx.tx)}`, outcome(tx), h("p", {}, tx.summary)),
        decisions(tx, act),
        facts([
            ["Since", tx.since && ago(tx.since)],
            ["Application", tx.owner.name && `${tx.owner.name}, ${tx.owner.alive ? "running" : "ended"}`],
            ["Databases", tx.databases.length > 0 ? databaseLinks(tx.databases) : null],
            ["Joined by", tx.joined.map((one) => one.name ?? one.session).join(", ")],
            ["Unfinished", tx.branches > 0 ? `${tx.unfinished} of ${count(tx.branches, "branch", "branches")}` : null],
            ["Not scanned", tx.unscanned.length > 0 ? databaseLinks(tx.unscanned.map(({ resource }) => resource)) : null],
            ["Id", h("code", {}, tx.tx)],
        ]),
        tx.incidents.filter((one) => !one.closing).map((one) => h("p", { key: one.incident },
            link(to.one("incidents", one.incident), `Incident ${one.incident}`), ` is open: ${one.summary}.`)),
        story(tx).length > 0 && section("What happened", h("ol", { class: "line" }, story(tx).map(step))),
    ],
};

const LEVELS = { INCIDENT_OPENED: "bad", SESSION_ENDED: "warn", TOO_LATE: "warn" };

/** What the group remembers, and what is left to be done. */
function story(tx) {
    const told = tx.timeline.map(({ at, event, by, resource, words }) =>
        ({ at, level: LEVELS[event] ?? "ok", title: sentence(words, by, resource) }));
    return [...told, end(tx)].filter(Boolean);
}

function step({ at, level, title, text }, place) {
    return h("li", { key: place, class: level }, h("div", { class: "when" }, at ? [clock(at), " · ", ago(at)] : ""),
        h("div", {}, title, text));
}

function end(tx) {
    if (tx.left.length > 0) {
        return {
            level: "warn",
            title: h("b", {}, `Not finished in ${some([...new Set(tx.left.map((branch) => branch.resource))])}.`),
            text: h("ul", {}, tx.left.map((branch) => h("li", { key: branch.branch },
                link(to.one("databases", branch.resource), branch.resource), " ", h("code", {}, branch.branch),
                branch.witness && h("small", {}, ` commit marker ${branch.witness}`)))),
        };
    }
    return null;
}

function decisions(tx, act) {
    return act && tx.decisions.length > 0 && h("div", { class: "buttons" },
        tx.decisions.includes("COMMIT") && button("Commit…", () => act(resolve(tx, "commit"))),
        tx.decisions.includes("ABORT") && button("Roll back…", () => act(resolve(tx, "rollback"))));
}

export function resolve(tx, verb) {
    const done = verb === "commit" ? "committed" : "rolled back";
    return {
        title: `${verb === "commit" ? "Commit" : "Roll back"} transaction ${shortId(tx.tx)}`,
        verb: verb === "commit" ? "Commit" : "Roll back",
        effect: "Agents apply the decision in every database, also to branches that they find later.",
        final: true,
        path: `transactions/${part(tx.tx)}/resolve`,
        body: { decision: verb },
        foresee: ({ transaction: now }) => (now?.left.length
            ? `It would be ${done} in ${some([...new Set(now.left.map((branch) => branch.resource))])}.`
            : "The group knows none of its branches; agents will finish any that they find prepared."),
        command: () => commands.resolve(tx.tx, verb),
        done: `The transaction is ${done}; agents carry it out`,
    };
}
