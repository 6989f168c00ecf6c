/** Databases and queues that the group knows: who finishes transactions there, and what is left. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { ago, length, now, since } from "../time.js";
import { lines } from "../lines.js";
import { button, facts, heading, link, section, state, to } from "../parts.js";
import { commands } from "../commands.js";
import { stateOf } from "../problems.js";
import { count, figure } from "../words.js";
import { problemList } from "./now.js";

/** Time after which a report counts no more. */
const SILENT_MS = 30_000;

const HOUR_MS = 3_600_000;

/** How often agents tell how their databases are. */
const REPORT_MS = 3_000;

export const databases = {
    title: "Databases",
    topics: ["resources"],
    every: REPORT_MS,
    list: (route, watch) => ({
        path: "resources",
        field: "resources",
        label: "Databases by name",
        key: (row) => row.resource,
        href: (row) => to.one("databases", row.resource),
        query: () => ({}),
        columns: [
            { name: "Database", at: "main", width: "minmax(8rem, 2fr)", cell: (row) => row.resource },
            { name: "State", at: "side", width: "9.5rem", cell: (row) => state(health(row, watch)) },
            { name: "Agent", at: "meta", width: "minmax(8rem, 2fr)", cell: (row) => row.activeAgent?.name ?? "none" },
            { name: "Standby", width: "5.5rem", cell: (row) => figure(row.standbyAgents.length) },
            { name: "Prepared", width: "7rem", cell: (row) => prepared(row.report) ?? "–" },
            { name: "Unfinished", at: "end", width: "6.5rem", unit: "unfinished", cell: (row) => figure(row.unfinished) },
            { name: "Oldest", width: "5rem", cell: (row) => since(row.oldestUnfinishedSince) },
        ],
        none: () => "No application has used a database yet.",
    }),
    view: ({ rows }) => [
        heading("Databases", null, h("p", { class: "none" },
            "In each database, one agent finishes the branches that dead processes have left prepared. The others stand by.")),
        rows.element,
    ],
};

/** How many prepared transactions the server has, of how many it allows. */
function prepared(report) {
    if (report?.prepared == null) {
        return null;
    }
    return report.preparedLimit == null ? figure(report.prepared) : `${figure(report.prepared)} of ${figure(report.preparedLimit)}`;
}

const health = (row, watch) => (watch.health?.refusingWork?.includes(row.resource)
    ? { level: "bad", text: "Refuses work" }
    : stateOf(watch, "DATABASES", ({ resource }) => resource === row.resource, "Healthy"));

function problems(row, watch) {
    const found = watch.health?.problems.filter(({ resource }) => resource === row.resource) ?? [];
    return found.length > 0 && problemList(found);
}

export const database = {
    title: (id) => `Database ${id}`,
    topics: ["resources", "incidents"],
    every: REPORT_MS,
    load: (id) => get(`resources/${part(id)}`),
    view: ({ data: row, watch, act }) => [
        heading(`Database ${row.resource}`, state(health(row, watch))),
        problems(row, watch),
        facts([
            ["Unfinished", [link(to.page("transactions", { resource: row.resource }), count(row.unfinished, "branch", "branches")),
                " of decided transactions",
                row.oldestUnfinishedSince && [", the oldest decided ", ago(row.oldestUnfinishedSince)]]],
            ["Incidents", row.incidentsOpen ? link(to.page("incidents"), `${row.incidentsOpen} open`) : "none open"],
            ["Last recovery scan", row.lastFullScanAt ? [ago(row.lastFullScanAt), row.scanWanted && ", rescan due"]
                : row.scanWanted ? "first scan due" : "not needed yet"],
        ]),
        report(row),
        hour(row),
        section("Agents", row.activeAgent
            ? h("ul", { class: "agents" }, agent(row.activeAgent, "active"), row.standbyAgents.map((one) => agent(one, "standby")))
            : h("p", {}, "None: prepared branches in this database keep their locks until an application that uses the database,"
                + " or a standalone agent, is started.")),
        act && !row.activeAgent && h("div", { class: "buttons" }, button("Remove the database…", () => act(remove(row)))),
    ],
};

/** What the active agent says of the database. */
function report({ report: said, history, activeAgent }) {
    if (!said) {
        return activeAgent && section("Prepared, undo and redo", h("p", { class: "none" }, history && now() - Date.parse(history.since) < SILENT_MS
            ? "A new leader has just been elected. The agent will report the database's status within seconds."
            : "Its agent has not reported for 30 s. Agents of releases with ledger version 1 never report."));
    }
    const { undo } = said;
    return section("Prepared, undo and redo", facts([
        ["Prepared in the whole server", prepared(said) && [use(said), said.oldestPreparedSince
            && ["; the oldest of this group has been prepared for ", since(said.oldestPreparedSince)]]],
        ["Undo log", undo ? [`${count(undo.undecided, "branch waits", "branches wait")} for the decision`,
            undo.undecided > 0 && undo.oldestUndecidedSince && [", the oldest for ", since(undo.oldestUndecidedSince)],
            undo.unclean > 0 && `, ${figure(undo.unclean)} awaiting cleanup`] : "none"],
        ["Redo log", said.redoCopiedAt ? ["contains all commits up to ", ago(said.redoCopiedAt)] : "none"],
        ["Recovered by this agent", `${count(said.committed, "branch", "branches")} committed, ${figure(said.rolledBack)} rolled back`],
    ]));
}

/** What agents have told of it in the last hour. */
function hour({ report: said, history }) {
    if (!history?.points.length) {
        return null;
    }
    const { points, since: begun } = history;
    const most = (words) => (value) => `at most ${figure(value)} ${words}`;
    const limit = said?.preparedLimit || null;
    return section("The last hour",
        now() - Date.parse(begun) < HOUR_MS && h("p", { class: "none" },
            "The history starts ", ago(begun), ": the leader keeps it in memory, so a new leader starts without it."),
        h("div", { class: "lines" },
            lines("Prepared", points, [["prepared", most(limit ? `of ${figure(limit)}` : "in the whole server")]], limit),
            lines("Undo log", points, [["undecided", most("undecided")], ["unclean", most("awaiting cleanup")]]),
            lines("Redo log", points, [["redoBehindMs", (ms) => `at most ${length(ms)} behind`]])));
}

/** The number against the limit, with a bar: at the limit every commit fails. */
function use(said) {
    return [prepared(said), said.preparedLimit > 0 && h("meter", {
        min: 0, max: said.preparedLimit, value: said.prepared,
        "aria-label": `${prepared(said)} prepared transactions in use`,
    })];
}

function agent({ session, name, kind }, does) {
    return h("li", { key: session }, h("b", {}, name), ` ${does}`, h("small", {},
        ` ${kind === "AGENT" ? "standalone agent" : "application"}, session ${session}`));
}

function remove({ resource, unfinished, incidentsOpen }) {
    const left = unfinished + incidentsOpen;
    return {
        title: `Remove database ${resource}`,
        verb: "Remove it",
        effect: "Only for a database that is permanently gone: the group will no longer keep transaction outcomes for it."
            + " Refused while a process uses it, or while it has unfinished branches or open incidents.",
        path: `resources/${part(resource)}/remove`,
        body: { left },
        option: { name: "settled", label: `I have resolved by hand what is left: ${count(unfinished, "branch counts", "branches count")} as`
            + ` finished, and ${count(incidentsOpen, "incident")} as closed` },
        command: (settled) => commands.remove(resource, settled, left),
        done: `Database ${resource} is removed`,
    };
}
