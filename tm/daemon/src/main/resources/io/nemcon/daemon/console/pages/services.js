/** Registered services, and the instances of one of them by zone. */
import { h } from "../dom.js";
import { get, getAll, part } from "../api.js";
import { since } from "../time.js";
import { button, facts, filters, heading, link, named, section, state, to } from "../parts.js";
import { commands } from "../commands.js";
import { stateOf } from "../problems.js";
import { HEALTH, count, figure } from "../words.js";

const HEALTHS = [["", "all"], ["SUSPECT", "Suspect"], ...Object.entries(HEALTH).map(([value, { text }]) => [value, text])];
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
        field: "instances",
        label: "Instances",
        key: (instance) => instance.id,
        href: ({ id }) => to.page(`services/${encodeURIComponent(route.id)}`, { instance: id }),
        query: () => ({ search: route.query.search, health: route.query.health, zone: route.query.zone }),
        columns: [
            { name: "Id", at: "main", width: "minmax(7rem, 3fr)", cell: ({ id }) => h("span", { title: id }, id) },
            { name: "Health", at: "side", width: "7rem", cell: healthOf },
            { name: "Address", at: "meta", width: "minmax(6rem, 2fr)", cell: ({ address }) => address },
            { name: "Zone", width: "minmax(3rem, 1fr)", cell: ({ zone }) => zone ?? "no zone" },
            { name: "Protocol", width: "6rem", cell: ({ protocol }) => PROTOCOLS[protocol] },
            { name: "Credential", width: "minmax(5rem, 1fr)", cell: ({ credential }) => credential ?? "–" },
            { name: "Since", at: "end", width: "4rem", cell: (instance) => since(instance.since) },
        ],
        none: () => "No instance matches these filters.",
    }),
    load: async (id, { instance }) => (instance
        ? { chosen: (await getAll(`services/${part(id)}`, "instances", { search: instance })).find((one) => one.id === instance) }
        : get(`zones/${part(id)}`)),
    view: ({ route, rows, data: { zones, chosen }, act }) => (route.query.instance ? instancePage(route, route.query.instance, chosen, act) : [
        heading(["Service ", named(route.id)], null, h("p", { class: "wide zones" }, zones.map(zoneState))),
        filters(route, [
            { name: "search", label: "Id or address contains" },
            { name: "health", label: "Health", options: HEALTHS },
            { name: "zone", label: "Zone", options: [["", "all"], ...zones.filter(({ zone }) => zone).map(({ zone }) => [zone, zone])] },
        ]),
        rows.element,
    ]),
};

function zoneState({ zone, up, instances }) {
    const level = up === instances ? "ok" : up > 0 ? "warn" : "bad";
    return state({ level, text: `${zone ?? "no zone"}: ${up > 0 ? "" : "down, "}${figure(up)} of ${count(instances, "instance")} up` });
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

function removal({ service: name, id, since: registered }) {
    return {
        title: "Remove the instance",
        verb: "Remove",
        effect: ["Clients no longer find ", named(id), ". If its application is still running, it may register again."],
        path: `services/${part(name)}/remove`,
        body: { id, since: registered },
        command: () => commands.removeInstance(name, id, registered),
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
