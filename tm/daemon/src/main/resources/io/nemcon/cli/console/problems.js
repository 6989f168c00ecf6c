/**
 * Finds what is wrong in what the group says: what, since when, whose it is, and what one may do. Also the state of
 * each area, for those who want to see that all is well.
 */
import { count, kind, sentence, some } from "./words.js";
import { to } from "./parts.js";

/** Decisions are carried out within seconds, and locks held for moments. */
const LONG_MS = 60_000;

/** More incidents of one kind in one database are told as one problem. */
const SINGLE_MAX = 3;

const BEHIND_MAX = 10_000;
const DISK_FREE_MIN = 0.1;

const RANK = { bad: 0, warn: 1 };

/**
 * @typedef {object} Problem
 * @property {string} key
 * @property {"bad"|"warn"} level
 * @property {string} what
 * @property {string} why
 * @property {string|null} since null if the group doesn't know
 * @property {string} whose
 * @property {{text: string, href: string}[]} steps
 */

/**
 * @param seen answers of the API by their names; one that could not be had is missing
 * @returns {Problem[]} the worst first, of these the oldest first
 */
export function problems(seen, now) {
    return [
        ...nodes(seen.status),
        ...incidents(seen),
        ...databases(seen.resources?.resources ?? [], now),
        ...services(seen.services?.services ?? []),
        ...waits(seen.waits?.locks ?? [], now),
    ].sort((a, b) => RANK[a.level] - RANK[b.level] || (a.since ?? "9").localeCompare(b.since ?? "9"));
}

export const leaderOf = (status) => status?.nodes.find((node) => node.role === "leader");

/** How many more voters may fail; null if the node can't tell. */
export const spare = (status) => status?.votersThatMayFail ?? null;

/** Says what the group can bear. */
export function bears(status) {
    const more = spare(status);
    if (more === null) {
        return "";
    }
    if (status.nodes.length === 1) {
        return "A single node: if it fails, nobody takes over";
    }
    if (more < 0) {
        return "A majority is missing: the group can't decide transactions";
    }
    return more === 0 ? "One more node failure would lose the quorum" : `${count(more, "more node")} can fail without losing the quorum`;
}

function nodes(status) {
    if (!status) {
        return [];
    }
    if (status.reading) {
        return [{
            key: "reading",
            level: "warn",
            what: "This node is still reading its log",
            why: "Until then it can't show the group's state. The other nodes keep working, and their consoles are complete.",
            since: null,
            whose: `node ${status.self}`,
            steps: [{ text: "Wait, or open another node's console", href: to.page("cluster") }],
        }];
    }
    const found = [];
    const silent = status.nodes.filter((node) => node.error);
    if (!leaderOf(status)) {
        found.push({
            key: "leader",
            level: "bad",
            what: "The group has no leader",
            why: "Nothing is lost. Transactions that depend on a lock or span several services wait, most others go on.",
            since: null,
            whose: silent.length ? `node ${some(silent.map((node) => node.node))}` : "all nodes",
            steps: [{
                text: silent.length
                    ? "Start the nodes that do not answer: a majority is missing"
                    : "Wait a few seconds: all nodes answer, and are electing a leader",
                href: to.page("cluster"),
            }],
        });
    }
    for (const node of silent) {
        const last = spare(status) === 0;
        found.push({
            key: `silent ${node.node}`,
            level: last ? "bad" : "warn",
            what: `Node ${node.node} does not answer`,
            why: last ? "If one more fails, the group can't decide transactions." : node.error,
            since: null,
            whose: `node ${node.node}`,
            steps: [{ text: "Start it, or read in its log why it stopped", href: to.page("cluster") }],
        });
    }
    for (const node of status.nodes) {
        if (node.diskTotal && node.diskFree / node.diskTotal < DISK_FREE_MIN) {
            found.push({
                key: `disk ${node.node}`,
                level: "warn",
                what: `The disk of ${node.node} is nearly full`,
                why: "A node whose disk is full stops.",
                since: null,
                whose: `node ${node.node}`,
                steps: [{ text: "Free up disk space", href: to.page("cluster") }],
            });
        }
        if (node.behind > BEHIND_MAX) {
            found.push({
                key: `behind ${node.node}`,
                level: "warn",
                what: `Node ${node.node} is ${count(node.behind, "entry", "entries")} behind`,
                why: "Until it has caught up, commits would be delayed if another node failed.",
                since: null,
                whose: `node ${node.node}`,
                steps: [{ text: "See whether it catches up", href: to.page("cluster") }],
            });
        }
    }
    return found;
}

function incidents(seen) {
    const owners = new Map((seen.transactions?.transactions ?? []).map((tx) => [tx.tx, tx.owner.name]));
    const groups = new Map();
    for (const incident of seen.incidents?.incidents ?? []) {
        const group = `${incident.kind} ${incident.resource}`;
        groups.set(group, [...(groups.get(group) ?? []), incident]);
    }
    return [...groups].flatMap(([group, all]) => (all.length > SINGLE_MAX
        ? [many(group, all)]
        : all.map((incident) => one(incident, owners.get(incident.tx)))));
}

function one(incident, owner) {
    return {
        key: `incident ${incident.incident}`,
        level: kind(incident).level,
        what: kind(incident).text,
        why: sentence(incident.meaning),
        since: incident.openedAt,
        whose: `database ${incident.resource}${owner ? `, application ${owner}` : ""}`,
        steps: [{ text: `See the evidence and resolve incident ${incident.incident}`, href: to.one("incidents", incident.incident) }],
    };
}

function many(group, all) {
    return {
        key: `incidents ${group}`,
        level: kind(all[0]).level,
        what: `${kind(all[0]).text}: ${count(all.length, "incident")}`,
        why: sentence(all[0].meaning),
        since: all[0].openedAt,
        whose: `database ${all[0].resource}`,
        steps: [{ text: "Resolve them, oldest first", href: to.page("incidents") }],
    };
}

function databases(rows, now) {
    return rows.flatMap((row) => {
        const late = row.oldestUnfinishedSince && now - Date.parse(row.oldestUnfinishedSince) > LONG_MS;
        const href = to.one("databases", row.resource);
        if (!row.activeAgent) {
            return [{
                key: `agent ${row.resource}`,
                level: row.unfinished > 0 ? "bad" : "warn",
                what: `No recovery agent is running for ${row.resource}`,
                why: row.unfinished > 0
                    ? `${count(row.unfinished, "branch", "branches")} there keep their locks until an agent is back.`
                    : "If an application dies now, its rows there stay locked until an agent is back.",
                since: row.oldestUnfinishedSince,
                whose: `database ${row.resource}`,
                steps: [{ text: "Start an application that uses it, or a standalone agent", href }],
            }];
        }
        if (!late) {
            return (row.report?.faults ?? []).map((fault) => ({
                key: `fault ${row.resource} ${fault.replace(/\d+/g, "")}`,
                level: "warn",
                what: `Something is wrong in ${row.resource}`,
                why: sentence(fault),
                since: null,
                whose: `database ${row.resource}, agent ${row.activeAgent.name}`,
                steps: [{ text: "See the database", href }],
            }));
        }
        return [{
            key: `late ${row.resource}`,
            level: "warn",
            what: `Transactions can't be finished in ${row.resource}`,
            why: `${count(row.unfinished, "branch", "branches")} there keep their locks. Is the database unreachable?`,
            since: row.oldestUnfinishedSince,
            whose: `database ${row.resource}, agent ${row.activeAgent.name}`,
            steps: [
                { text: "Check the agent's log for the cause", href },
                { text: "See the transactions", href: to.page("transactions", { resource: row.resource }) },
            ],
        }];
    });
}

function services(rows) {
    return rows.filter((row) => row.up === 0 || row.suspect > 0).map((row) => ({
        key: `service ${row.service}`,
        level: row.up === 0 ? "bad" : "warn",
        what: row.up === 0 ? `No instance of ${row.service} is up` : `Instances of ${row.service} stopped sending heartbeats`,
        why: row.up === 0
            ? `${count(row.instances, "instance is", "instances are")} registered.`
            : `${row.suspect} of ${row.instances} stopped at the same time as many others, so the network may be to blame.`,
        since: null,
        whose: `service ${row.service}`,
        steps: [{ text: "See its instances", href: to.one("services", row.service) }],
    }));
}

function waits(locks, now) {
    return locks.filter((lock) => lock.waiters[0]?.ageMs > LONG_MS && lock.holders.length > 0).map((lock) => ({
        key: `lock ${lock.lock}`,
        level: "warn",
        what: `${count(lock.waiterCount, "process waits", "processes wait")} for lock ${lock.lock}`,
        why: `${lock.holders[0].name} holds the lock.`,
        since: new Date(now - lock.waiters[0].ageMs).toISOString(),
        whose: `application ${lock.holders[0].name}`,
        steps: [{ text: "See what the holder does, or forcibly release the lock", href: to.one("locks", lock.lock) }],
    }));
}

/** The state of each area in a line. */
export function areas(seen, found) {
    const { status, incidents: open, transactions, services: registry, resources, waits: waited } = seen;
    const has = (...prefixes) => found.filter((problem) => prefixes.some((prefix) => problem.key.startsWith(prefix)));
    const level = (list) => list[0]?.level ?? "ok";
    const answers = status?.nodes.filter((node) => !node.error).length;
    const rows = (page, name) => `${page[name].length}${page.more ? "+" : ""}`;
    return [
        status && {
            name: "Cluster",
            href: to.page("cluster"),
            level: level(has("reading", "leader", "silent", "disk", "behind")),
            text: `${answers} of ${count(status.nodes.length, "node")} answer`,
        },
        open && {
            name: "Incidents",
            href: to.page("incidents"),
            level: level(has("incident")),
            text: `${rows(open, "incidents")} open`,
        },
        transactions && {
            name: "Transactions",
            href: to.page("transactions"),
            level: "ok",
            text: `${rows(transactions, "transactions")} unfinished`,
        },
        waited && {
            name: "Locks",
            href: to.page("locks"),
            level: level(has("lock")),
            text: `${rows(waited, "locks")} waited for`,
        },
        registry && {
            name: "Services",
            href: to.page("services"),
            level: level(has("service")),
            text: `${rows(registry, "services")} registered`,
        },
        resources && {
            name: "Databases",
            href: to.page("databases"),
            level: level(has("agent", "late", "fault")),
            text: `${rows(resources, "resources")} known`,
        },
    ].filter(Boolean);
}
