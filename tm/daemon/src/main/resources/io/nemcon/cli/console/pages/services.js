/** Registered services, and the instances of one of them by zone. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { since } from "../time.js";
import { filters, heading, state, to } from "../parts.js";
import { stateOf } from "../problems.js";
import { HEALTH, count, figure } from "../words.js";

const ZONES_SEEN = 1000;

export const services = {
    title: "Services",
    topics: ["services"],
    list: (route, watch) => ({
        path: "services",
        field: "services",
        label: "Services by name",
        key: (service) => service.service,
        href: (service) => to.one("services", service.service),
        query: () => ({ prefix: route.query.prefix }),
        columns: [
            { name: "Service", at: "main", width: "minmax(9rem, 2fr)", cell: (service) => service.service },
            { name: "State", at: "side", width: "10rem", cell: (service) => state(health(service, watch)) },
            { name: "Up", at: "meta", width: "minmax(6rem, 1fr)", cell: ({ up, instances }) => `${figure(up)} of ${figure(instances)}` },
            { name: "Suspect", at: "end", width: "6rem", cell: ({ suspect }) => (suspect ? `${suspect} suspect` : "–") },
        ],
        none: () => (route.query.prefix ? "No service has a name with this prefix." : "No service is registered."),
    }),
    view: ({ route, rows }) => [
        heading("Services"),
        filters(route, [{ name: "prefix", label: "Name begins with" }]),
        rows.element,
    ],
};

function health({ service: name, up, instances }, watch) {
    return stateOf(watch, "SERVICES", ({ area, subject }) => area === "SERVICES" && subject === name, up < instances ? "Some up" : "Up");
}

export const service = {
    title: (id) => `Service ${id}`,
    topics: ["services"],
    list: (route) => ({
        path: `services/${part(route.id)}`,
        field: "instances",
        label: "Instances",
        key: (instance) => instance.id,
        query: () => ({}),
        keep: (instance) => !route.query.zone || (instance.zone ?? "") === route.query.zone,
        columns: [
            { name: "Address", at: "main", width: "minmax(9rem, 2fr)", cell: ({ address, id }) => h("span", { title: id }, address) },
            { name: "Health", at: "side", width: "8rem", cell: (instance) => state(instance.suspect
                ? { level: "warn", text: "Suspect" } : HEALTH[instance.health]) },
            { name: "Zone", at: "meta", width: "minmax(5rem, 1fr)", cell: ({ zone }) => zone ?? "no zone" },
            { name: "Since", at: "end", width: "5rem", cell: (instance) => since(instance.since) },
            { name: "Weight", width: "5rem", cell: ({ weight }) => weight },
            { name: "Tags and metadata", width: "minmax(6rem, 2fr)", cell: notes },
        ],
        none: () => "No instance is registered.",
    }),
    load: async (id) => {
        const page = await get(`services/${part(id)}`, { limit: ZONES_SEEN });
        const zones = new Map();
        for (const instance of page.instances) {
            const zone = zones.get(instance.zone ?? "") ?? { up: 0, all: 0 };
            zone.all++;
            zone.up += instance.health === "UP" && !instance.suspect ? 1 : 0;
            zones.set(instance.zone ?? "", zone);
        }
        return [...zones].sort(([a], [b]) => a.localeCompare(b));
    },
    view: ({ route, rows, data: zones }) => [
        heading(`Service ${route.id}`, null, h("p", { class: "none" }, zones.map(([zone, { up, all }]) =>
            `${zone || "no zone"}: ${up} of ${count(all, "instance")} up`).join(" · "))),
        zones.length > 1 && filters(route, [
            { name: "zone", label: "Zone", options: [["", "all"], ...zones.filter(([zone]) => zone).map(([zone]) => [zone, zone])] },
        ]),
        rows.element,
    ],
};

function notes({ tags, metadata }) {
    const text = [...tags, ...Object.entries(metadata).map(([key, value]) => `${key}=${value}`)].join(", ");
    return h("span", { title: text }, text || "–");
}
