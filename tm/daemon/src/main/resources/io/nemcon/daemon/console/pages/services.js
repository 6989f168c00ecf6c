/** Registered services, and the instances of one of them by zone. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { since } from "../time.js";
import { button, facts, filters, heading, link, named, section, state, to } from "../parts.js";
import { commands } from "../commands.js";
import { stateOf } from "../problems.js";
import { HEALTH, count, figure } from "../words.js";

const ZONES_SEEN = 1000;
const NOT_FOUND = 404;
const PROTOCOLS = { nemcon: "Nemcon", zookeeper: "ZooKeeper", eureka: "Eureka", consul: "Consul" };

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
        get: instancesOf,
        field: "instances",
        label: "Instances",
        key: (instance) => instance.id,
        href: ({ id }) => to.page(`services/${encodeURIComponent(route.id)}`, { zone: route.query.zone, instance: id }),
        query: () => ({}),
        keep: (instance) => !route.query.zone || (instance.zone ?? "") === route.query.zone,
        columns: [
            { name: "Id", at: "main", width: "minmax(7rem, 3fr)", cell: ({ id }) => h("span", { title: id }, id) },
            { name: "Health", at: "side", width: "7rem", cell: healthOf },
            { name: "Address", at: "meta", width: "minmax(6rem, 2fr)", cell: ({ address }) => address },
            { name: "Zone", width: "minmax(3rem, 1fr)", cell: ({ zone }) => zone ?? "no zone" },
            { name: "Protocol", width: "6rem", cell: ({ protocol }) => PROTOCOLS[protocol] },
            { name: "Credential", width: "minmax(5rem, 1fr)", cell: ({ credential }) => credential ?? "–" },
            { name: "Since", at: "end", width: "4rem", cell: (instance) => since(instance.since) },
        ],
        none: () => "No instance is registered.",
    }),
    load: async (id, query) => {
        const page = await instancesOf(`services/${part(id)}`, { limit: ZONES_SEEN });
        const zones = new Map();
        for (const instance of page.instances) {
            const zone = zones.get(instance.zone ?? "") ?? { up: 0, all: 0 };
            zone.all++;
            zone.up += instance.health === "UP" && !instance.suspect ? 1 : 0;
            zones.set(instance.zone ?? "", zone);
        }
        return {
            zones: [...zones].sort(([a], [b]) => a.localeCompare(b)),
            wanted: query.instance,
            chosen: query.instance && await find(id, query.instance, page),
        };
    },
    view: ({ route, rows, data: { zones, wanted, chosen }, act }) => (wanted ? instancePage(route, wanted, chosen, act) : [
        heading(`Service ${route.id}`, null, h("p", { class: "none" }, zones.map(([zone, { up, all }]) =>
            `${zone || "no zone"}: ${up} of ${count(all, "instance")} up`).join(" · "))),
        zones.length > 1 && filters(route, [
            { name: "zone", label: "Zone", options: [["", "all"], ...zones.filter(([zone]) => zone).map(([zone]) => [zone, zone])] },
        ]),
        rows.element,
    ]),
};

/** A service ends with its last instance, which is no error on the page that has just removed it. */
async function instancesOf(path, query) {
    try {
        return await get(path, query);
    } catch (failed) {
        if (failed.status !== NOT_FOUND) {
            throw failed;
        }
        return { instances: [] };
    }
}

async function find(name, id, page) {
    const found = page.instances.find((instance) => instance.id === id);
    return found || !page.more ? found
        : find(name, id, await instancesOf(`services/${part(name)}`, { after: page.next, limit: ZONES_SEEN }));
}

function healthOf(instance) {
    return state(instance.suspect ? { level: "warn", text: "Suspect" } : HEALTH[instance.health], instance.checkOutput);
}

function instancePage(route, id, instance, act) {
    const head = heading(["Instance ", named(id)], instance && healthOf(instance),
        h("p", { class: "wide" }, link(to.one("services", route.id), "All instances of ", named(route.id))));
    if (!instance) {
        return [head, h("div", { class: "empty" }, "This instance is not registered.")];
    }
    return [
        head,
        facts([
            ["Address", instance.address],
            ["Protocol", PROTOCOLS[instance.protocol]],
            ["Credential", instance.credential ?? "no named one"],
            ["Zone", instance.zone],
            ["Weight", String(instance.weight)],
            ["Since", since(instance.since)],
        ]),
        instance.checkOutput && section("Checks", block("Output of the checks", instance.checkOutput)),
        section("Tags and metadata", notes(instance),
            instance.omitted && h("p", {}, `Only the clients of ${PROTOCOLS[instance.protocol]} get ${instance.omitted}.`)),
        act && h("div", { class: "buttons" }, button("Remove the instance…", () => act(removal(instance)))),
    ];
}

function removal({ service: name, id }) {
    return {
        title: "Remove the instance",
        verb: "Remove",
        effect: ["Clients no longer find ", named(id), ". If its application is still running, it may register again."],
        path: `services/${part(name)}/remove`,
        body: { id },
        command: () => commands.removeInstance(name, id),
        done: "The instance is removed",
    };
}

function block(label, text) {
    return h("pre", { class: "data", tabindex: "0", role: "region", "aria-label": label }, text);
}

function notes({ tags, metadata }) {
    const text = [...tags, ...Object.entries(metadata).map(([key, value]) => `${key}=${value}`)].join("\n");
    return text ? block("Tags and metadata", text) : h("p", { class: "none" }, "None");
}
