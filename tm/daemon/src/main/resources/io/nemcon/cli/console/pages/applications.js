/** The applications and standalone agents that are connected to the group. */
import { length, since } from "../time.js";
import { filters, heading, to } from "../parts.js";

/** Sessions send no events, so the page is read again after this time. */
const EVERY_MS = 5_000;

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
            { name: "Connected for", at: "side", width: "minmax(3rem, 9fr)", cell: (row) => since(row.since) },
            { name: "Lease", width: "minmax(3rem, 5fr)", cell: ({ leaseMs }) => length(leaseMs) },
            { name: "Session", width: "minmax(3rem, 7fr)", cell: ({ session }) => session },
        ],
        none: () => (route.query.name ? "No connected process has such a name." : "No application is connected."),
    }),
    view: ({ route, rows }) => [
        heading("Applications"),
        filters(route, [{ name: "name", label: "Name contains" }]),
        rows.element,
    ],
};
