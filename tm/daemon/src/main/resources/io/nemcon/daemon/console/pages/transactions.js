/** Transactions that are not finished, and one of them as a time line. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { ago, clock, now, since } from "../time.js";
import { button, facts, filters, heading, link, section, state, to } from "../parts.js";
import { commands } from "../commands.js";
import { OUTCOMES, count, sentence, shortId, some, why } from "../words.js";

const AGES = [["", "any"], ["60", "over 1 min"], ["600", "over 10 min"], ["3600", "over 1 h"], ["86400", "over 1 d"]];
const STATES = [["", "all"], ...Object.entries(OUTCOMES).map(([value, { text }]) => [value, text])];

export const outcome = (tx) => state(OUTCOMES[tx.outcome] ?? { level: "off", text: tx.outcome }, why(tx));

export const transactions = {
    title: "Transactions",
    topics: ["transactions"],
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
            { name: "State", at: "side", width: "8.5rem", cell: outcome },
            { name: "Since", at: "end", width: "5rem", cell: (tx) => since(tx.since) },
            { name: "Application", at: "meta", width: "minmax(6rem, 1.5fr)", cell: (tx) => tx.owner.name ?? "unknown" },
            { name: "Unfinished", width: "6.5rem", cell: (tx) => `${tx.unfinished} of ${tx.branches}` },
            { name: "Databases", width: "minmax(6rem, 2fr)", cell: (tx) => tx.resources.join(", ") },
        ],
        none: () => (Object.values(route.query).some(Boolean)
            ? "No unfinished transaction matches these filters."
            : "No transaction is unfinished."),
    }),
    view: ({ route, rows }) => [
        heading("Transactions", null, h("p", { class: "none" },
            "Decided or prepared, and not finished in every database. Active transactions are known only to their applications.")),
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
    load: (id) => get(`transactions/${part(id)}`),
    view: ({ data: tx, act }) => [
        heading(`Transaction ${shortId(tx.tx)}`, outcome(tx), h("p", {}, why(tx))),
        decisions(tx, act),
        facts([
            ["Since", tx.since && ago(tx.since)],
            ["Application", `${tx.owner.name ?? "unknown application"}, ${tx.owner.alive ? "running" : "ended"}`],
            ["Databases", tx.databases.length > 0 ? databaseLinks(tx.databases) : null],
            ["Joined by", tx.joined.map((one) => one.name ?? one.session).join(", ")],
            ["Unfinished", `${tx.unfinished} of ${count(tx.branches, "branch", "branches")}`],
            ["Id", h("code", {}, tx.tx)],
        ]),
        tx.incidents.filter((one) => !one.closing).map((one) => h("p", { key: one.incident },
            link(to.one("incidents", one.incident), `Incident ${one.incident}`), ` is open: ${one.summary}.`)),
        section("What happened", h("ol", { class: "line" }, story(tx).map(step))),
    ],
};

const LEVELS = { INCIDENT_OPENED: "bad", SESSION_ENDED: "warn", TOO_LATE: "warn" };

/** What the group remembers, and what is left to be done. */
function story(tx) {
    const told = tx.timeline.map(({ at, event, words }) => ({ at, level: LEVELS[event] ?? "ok", title: sentence(words) }));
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
    const decided = tx.outcome === "COMMITTED" || tx.outcome === "ABORTED";
    const silent = tx.silent.length > 0 && ` No answer yet from ${some(tx.silent)}.`;
    return decided
        ? { level: "ok", title: h("b", {}, "Finished: the group knows of no unfinished branch.") }
        : { level: "warn", title: [h("b", {}, "Not decided."), silent] };
}

/** What a person may decide: the group refuses the rest. */
function decisions(tx, act) {
    const open = tx.outcome === "FORGOTTEN" || tx.outcome === "PENDING";
    return act && open && h("div", { class: "buttons" },
        !(tx.outcome === "PENDING" && tx.owner.alive) && button("Commit…", () => act(resolve(tx, "commit"))),
        button("Roll back…", () => act(resolve(tx, "rollback"))));
}

export function resolve(tx, verb) {
    const done = verb === "commit" ? "committed" : "rolled back";
    return {
        title: `${verb === "commit" ? "Commit" : "Roll back"} the transaction`,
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
