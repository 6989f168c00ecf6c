/** The applications and standalone agents that are connected to the group. */
import { h } from "../dom.js";
import { getAll } from "../api.js";
import { length, since } from "../time.js";
import { filters, heading, named, section, state, to } from "../parts.js";
import { count } from "../words.js";

/** Sessions send no events, so the page is read again after this time. */
const EVERY_MS = 5_000;

/** Risks that are listed. They suffice for all that one process reports. */
const RISKS_MAX = 20;

/** The most urgent first. */
const STATUSES = new Map([
    ["refused", { level: "bad", text: "Refused" }],
    ["open", { level: "warn", text: "Open" }],
    ["not-checked", { level: "off", text: "Not checked" }],
    ["note", { level: "off", text: "Noted" }],
    ["accepted", { level: "ok", text: "Accepted" }],
]);

export const applications = {
    title: "Applications",
    every: EVERY_MS,
    list: (route) => ({
        path: "applications",
        field: "applications",
        label: "Connected processes, oldest first",
        key: ({ session }) => session,
        href: ({ name }) => to.page("transactions", { app: name }),
        query: () => ({ name: route.query.name }),
        columns: [
            { name: "Name", at: "main", width: "minmax(5rem, 14fr)", cell: ({ name }) => name },
            {
                name: "Kind",
                width: "minmax(3rem, 11fr)",
                cell: ({ kind }) => (kind === "AGENT" ? "Standalone agent" : "Application"),
            },
            { name: "Host", at: "meta", width: "minmax(4rem, 11fr)", cell: ({ host }) => host ?? "–" },
            { name: "Credential", width: "minmax(3rem, 9fr)", cell: ({ credential }) => credential ?? "–" },
            { name: "Version", at: "end", width: "minmax(3rem, 11fr)", cell: ({ version }) => version ?? "–" },
            { name: "Risks", width: "minmax(5rem, 13fr)", cell: summary },
            { name: "Connected for", at: "side", width: "minmax(3rem, 9fr)", cell: (row) => since(row.since) },
            { name: "Lease", width: "minmax(3rem, 5fr)", cell: ({ leaseMs }) => length(leaseMs) },
            { name: "Session", width: "minmax(3rem, 7fr)", cell: ({ session }) => session },
        ],
        none: () => (route.query.name ? "No connected process has such a name." : "No application is connected."),
    }),
    load: (id, { name }) => getAll("applications", "applications", { name }),
    view: ({ route, rows, data }) => [
        heading("Applications"),
        filters(route, [{ name: "name", label: "Name contains" }]),
        risksOf(data),
        rows.element,
    ],
};

/** A status of a later release is shown as it is, and first. */
const statusOf = ({ status }) => STATUSES.get(status) ?? { level: "warn", text: status };
const rank = ({ status }) => [...STATUSES.keys()].indexOf(status);

/** Counts the risks that have the most urgent status. Those that a process has left out may have it too. */
function summary({ risks, risksOmitted }) {
    if (!risks) {
        return "Not reported";
    }
    if (risks.length === 0) {
        return "None found";
    }
    const worst = risks.reduce((a, b) => (rank(b) < rank(a) ? b : a));
    const same = risks.filter(({ status }) => status === worst.status).length;
    const { level, text } = statusOf(worst);
    return state({ level, text: `${same}${risksOmitted && same === risks.length ? "+" : ""} ${text.toLowerCase()}` });
}

/** Processes with the same name and risk share an entry. */
function risksOf(processes) {
    const found = new Map();
    for (const { name, risks } of processes) {
        for (const risk of risks ?? []) {
            const key = JSON.stringify([name, risk]);
            found.set(key, { ...risk, name, processes: (found.get(key)?.processes ?? 0) + 1 });
        }
    }
    const all = [...found.values()].sort((a, b) => rank(a) - rank(b));
    const omitted = processes.some(({ risksOmitted }) => risksOmitted > 0);
    return all.length > 0 && section("Risks",
        h("ul", { class: "risks" }, all.slice(0, RISKS_MAX).map(riskEntry)),
        h("p", { class: "none" },
            all.length > RISKS_MAX && `Filter by name to see ${count(all.length - RISKS_MAX, "more risk")}. `,
            omitted && "Some processes have more risks than they report. ",
            "Each application's log has the details."));
}

function riskEntry(risk) {
    const withCode = (text) => text.split("`").map((part, place) => (place % 2 ? h("code", {}, part) : part));
    return h("li", {},
        h("p", {}, state(statusOf(risk)), " ", h("b", {}, risk.id), risk.subject && [": ", named(risk.subject)], " in ", named(risk.name),
            ` (${count(risk.processes, "process", "processes")})`),
        risk.consequence && h("p", {}, withCode(risk.consequence), " ", h("b", {}, "Remedy: "), withCode(risk.remedy)));
}
