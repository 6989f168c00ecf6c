/** What people have told the group to do, with who and why. */
import { h } from "../dom.js";
import { get } from "../api.js";
import { ago } from "../time.js";
import { filters, heading, icon, link, table, to } from "../parts.js";
import { shortId } from "../words.js";

/** Reasons and outcomes are shown in full, so the rows differ in height, and are read a page at a time. */
const ROWS = 100;

const WORDS = [
    ["", "all"], ["tx resolve", "transactions decided"], ["incident close", "incidents closed"], ["lock release", "locks released"],
    ["resource remove", "databases removed"], ["member", "members changed"], ["transfer-leader", "leadership transferred"],
    ["service remove", "instances removed"], ["incident restored", "restores declared"], ["resource on-loss", "choices for a loss"],
];

export const audit = {
    title: "Audit",
    topics: ["audit"],
    load: (id, { who, what: words, after }) => get("audit", { who, what: words, after, limit: ROWS }),
    view: ({ route, data }) => [
        heading("Audit", null, h("p", { class: "none" }, "What operators have told the group to do, and what it has refused.")),
        filters(route, [{ name: "what", label: "What", options: WORDS }, { name: "who", label: "Who" }]),
        data.audit.length === 0 ? h("div", { class: "empty" }, none(route.query, data))
            : table(["What", "When", "Who", "Why", "Outcome"],
                data.audit.map((row) => [what(row), ago(row.at), row.who, row.reason, row.outcome]), "What people did, newest first"),
        data.more && h("p", {}, link(to.page("audit", { ...route.query, after: data.next }), "Older entries")),
    ],
};

function none(query, { kept }) {
    if (!kept) {
        return "Nothing is recorded until all nodes support ledger version 5.";
    }
    return Object.values(query).some(Boolean) ? "No entry matches these filters." : "The audit log is empty.";
}

function what({ what: words, subject, done, times }) {
    return h("span", { title: `${words} ${subject}` }, icon(done ? "ok" : "off"),
        ` ${words} ${shortId(subject)}${times > 1 ? ` (${times} times)` : ""}`);
}
