/** What people have told the group to do, with who and why. */
import { h } from "../dom.js";
import { ago } from "../time.js";
import { filters, heading, icon } from "../parts.js";
import { shortId } from "../words.js";

const WORDS = [
    ["", "all"], ["tx resolve", "transactions decided"], ["incident close", "incidents closed"], ["lock release", "locks released"],
    ["resource remove", "databases removed"], ["member", "members changed"], ["transfer-leader", "leadership transferred"],
    ["service remove", "instances removed"], ["incident restored", "restores declared"], ["resource on-loss", "choices for a loss"],
];

export const audit = {
    title: "Audit",
    topics: ["audit"],
    list: (route) => ({
        path: "audit",
        field: "audit",
        label: "What people did, newest first",
        key: (row) => row.row,
        query: () => ({ who: route.query.who, what: route.query.what }),
        columns: [
            { name: "What", at: "main", width: "minmax(10rem, 2fr)", cell: what },
            { name: "When", at: "side", width: "6.5rem", cell: (row) => ago(row.at) },
            { name: "Who", at: "meta", width: "minmax(6rem, 1fr)", cell: (row) => row.who },
            { name: "Why", width: "minmax(8rem, 2fr)", cell: (row) => h("span", { title: row.reason }, row.reason) },
            { name: "Outcome", at: "end", width: "minmax(6rem, 1fr)", cell: (row) => h("span", { title: row.outcome }, row.outcome) },
        ],
        none: () => "The audit log is empty. Nothing is recorded until all nodes support ledger version 5.",
    }),
    view: ({ route, rows }) => [
        heading("Audit", null, h("p", { class: "none" }, "Every action of an operator, including those that were refused.")),
        filters(route, [{ name: "what", label: "What", options: WORDS }, { name: "who", label: "Who" }]),
        rows.element,
    ],
};

function what({ what: words, subject, done, times }) {
    return h("span", { class: "state", title: `${words} ${subject}` }, icon(done ? "ok" : "off"),
        h("span", {}, `${words} ${shortId(subject)}${times > 1 ? ` (${times} times)` : ""}`));
}
