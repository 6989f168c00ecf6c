/**
 * Draws who waits for whom, as trees: below each process are those that wait for its locks or rows. Where processes
 * wait for each other, the tree ends with the one that it began with.
 */
import { h } from "./dom.js";
import { since } from "./time.js";
import { icon, link, named, to } from "./parts.js";
import { count } from "./words.js";

/** A graph with more would be no picture; the list below it has them all. */
const NODES_MAX = 80;

/** Deeper levels are not indented any further, so that a long chain fits a phone. */
const INDENT_MAX = 4;

/**
 * @param locks rows of the API, with holders and waiters
 * @param rowWaits rows of the API about transactions that wait in databases
 */
export function graph(locks, rowWaits) {
    const { nodes, left } = connected(locks, rowWaits);
    const drawn = new Set();
    const trees = [];
    for (const node of nodes) {
        if (!drawn.has(node)) {
            trees.push(tree(top(node, drawn), drawn));
        }
    }
    return [
        h("div", { class: "graph", tabindex: "0", role: "region", "aria-label": "Graph of the waits" }, trees),
        left > 0 && h("p", { class: "none" }, `${count(left, "more is", "more are")} not drawn.`),
    ];
}

/** A process may hold and wait in several transactions, which go on independently. */
const idOf = (claimant) => `${claimant.session} ${claimant.transaction}`;

function connected(locks, rowWaits) {
    const nodes = new Map();
    let left = 0;
    const node = (claimant) => {
        const id = idOf(claimant);
        if (!nodes.has(id) && nodes.size < NODES_MAX) {
            nodes.set(id, { id, name: claimant.name, transaction: claimant.transaction, waitsFor: [], waiters: [] });
        }
        return nodes.get(id);
    };
    for (const lock of locks) {
        const holders = lock.holders.map(node).filter(Boolean);
        left += lock.waiterCount - lock.waiters.length;
        for (const claimant of lock.waiters) {
            const waiter = holders.length > 0 && node(claimant);
            if (!waiter) {
                left++;
                continue;
            }
            // A process that waits on many threads is drawn once, with its longest wait.
            for (const holder of holders.filter((one) => !one.waiters.some((wait) => wait.waiter === waiter && wait.lock === lock.lock))) {
                waiter.waitsFor.push(holder);
                holder.waiters.push({ waiter, lock: lock.lock, since: claimant.since });
            }
        }
    }
    for (const { resource, ...wait } of rowWaits) {
        const name = `connection ${wait.connection} of ${resource}`;
        const holder = node(wait.holder ?? { session: name, transaction: 0, name });
        const waiter = holder && node(wait.waiter);
        if (waiter) {
            waiter.waitsFor.push(holder);
            holder.waiters.push({ waiter, resource, since: wait.since });
        } else {
            left++;
        }
    }
    return { nodes: [...nodes.values()], left };
}

/** Follows the waits up to a process that waits for nobody, or to one that is part of a cycle. */
function top(start, drawn) {
    const passed = new Set();
    let node = start;
    while (!passed.has(node)) {
        passed.add(node);
        const from = node;
        node = from.waitsFor.find((holder) => holder !== from && !drawn.has(holder)) ?? from;
    }
    return node;
}

function tree(root, drawn) {
    const cycles = [];
    const below = (path) => {
        const holder = path.at(-1);
        drawn.add(holder);
        return holder.waiters.length > 0 && h("ul", { class: path.length > INDENT_MAX ? "flat" : null }, holder.waiters.map((wait) => {
            const { waiter } = wait;
            const closes = waiter !== holder && path.includes(waiter);
            if (closes) {
                cycles.push(path.slice(path.indexOf(waiter)));
            }
            return h("li", {}, waiting(wait, holder, closes), !drawn.has(waiter) && below([...path, waiter]));
        }));
    };
    const branches = below([root]);
    const locks = [...new Map(root.waiters.map((wait) => [`${wait.lock} ${wait.resource}`, wait])).values()];
    return h("div", { key: root.id, class: "tree" },
        cycles.length > 0 && h("p", { class: "cycle" }, icon("warn"), h("b", {},
            cycles[0].map((node, place, all) => [place > 0 && (place === all.length - 1 ? " and " : ", "), process(node)]),
            " wait for each other")),
        h("div", { class: "box holder" }, h("b", {}, process(root)), " holds ",
            locks.length === 1 ? lockLink(locks[0]) : `${count(locks.length, "lock")} that others wait for`),
        branches);
}

const process = ({ name, transaction }) => [named(name), transaction > 0 && ` (transaction ${transaction})`];
const lockLink = ({ lock, resource }) => (resource
    ? ["a lock in ", link(to.one("databases", resource), named(resource))]
    : link(to.one("locks", lock), named(lock)));

function waiting(wait, holder, closes) {
    const { waiter } = wait;
    return h("div", { class: closes ? "box closes" : "box" }, h("b", {}, process(waiter)), " has waited ", since(wait.since),
        " for ", lockLink(wait), h("small", {}, ", held by ", waiter === holder ? "the same process" : named(holder.name)));
}
