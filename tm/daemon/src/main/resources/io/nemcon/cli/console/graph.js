/**
 * Draws who waits for whom: whoever holds without waiting stands on the left, and lines lead from each waiter to those
 * who have its lock.
 */
import { h } from "./dom.js";
import { length } from "./time.js";
import { to } from "./parts.js";

const BOX = { width: 200, height: 42 };
const COLUMN = 370;
const ROW = 54;
const PAD = 8;

/** Each line begins straight, with the lock's name above it. */
const LABEL = 110;
const NAME_MAX = 22;

/** A graph with more would be no picture; the list below it has them all. */
const NODES_MAX = 80;

/** @param locks rows of the API, with holders and waiters */
export function graph(locks) {
    const { nodes, edges, left } = connected(locks);
    const columns = place(nodes, edges);
    const width = PAD * 2 + (columns - 1) * COLUMN + BOX.width;
    const height = PAD * 2 + Math.max(...[...nodes.values()].map((node) => node.y)) + BOX.height;
    return [
        h("div", { class: "scroll graph", tabindex: "0", role: "region", "aria-label": "Who waits for whom" },
            h("svg", { viewBox: `0 0 ${width} ${height}`, width, height, role: "group" },
                edges.map((edge) => line(edge)), [...nodes.values()].map(box))),
        left > 0 && h("p", { class: "none" }, `${left} more are not drawn.`),
    ];
}

/** A process may hold and wait in several transactions, which go on independently. */
const idOf = (claimant) => `${claimant.session} ${claimant.transaction}`;

function connected(locks) {
    const nodes = new Map();
    const edges = [];
    let left = 0;
    const node = (claimant, lock) => {
        const id = idOf(claimant);
        if (!nodes.has(id) && nodes.size < NODES_MAX) {
            nodes.set(id, { id, name: claimant.name, lock, holds: [], waits: null, blocked: [], below: [] });
        }
        return nodes.get(id);
    };
    for (const lock of locks) {
        const holders = lock.holders.map((holder) => node(holder, lock.lock)).filter(Boolean);
        holders.forEach((holder) => holder.holds.push(lock.lock));
        left += lock.waiterCount - lock.waiters.length;
        for (const claimant of lock.waiters) {
            const waiter = node(claimant, lock.lock);
            if (!waiter) {
                left++;
                continue;
            }
            waiter.waits = claimant.ageMs;
            holders.filter((one) => one !== waiter).forEach((holder, place) => {
                waiter.blocked.push(holder);
                holder.below.push(waiter);
                edges.push({ from: waiter, to: holder, lock: lock.lock, named: place === 0 });
            });
        }
    }
    return { nodes, edges, left };
}

/** Gives each node a column right of all that it waits for, and a row next to the first of them. */
function place(nodes) {
    const depth = (node, path = new Set()) => {
        if (node.depth === undefined && !path.has(node)) {
            path.add(node);
            node.depth = Math.max(-1, ...node.blocked.map((holder) => depth(holder, path))) + 1;
        }
        return node.depth ?? 0;
    };
    let row = 0;
    const settle = (node) => {
        node.x = PAD + node.depth * COLUMN;
        node.y = PAD + row * ROW;
        const below = node.below.filter((waiter) => waiter.y === undefined && waiter.depth === node.depth + 1);
        below.forEach((waiter, place) => {
            row += place === 0 ? 0 : 1;
            settle(waiter);
        });
    };
    const all = [...nodes.values()];
    all.forEach((node) => depth(node));
    all.sort((a, b) => a.depth - b.depth).filter((node) => {
        if (node.y === undefined) {
            settle(node);
            row++;
        }
    });
    return Math.max(...all.map((node) => node.depth)) + 1;
}

const cut = (text, most = NAME_MAX) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

function box({ id, x, y, name, lock, holds, waits }) {
    const says = waits === null ? `holds ${holds.length === 1 ? cut(holds[0], 22) : `${holds.length} locks`}` : `waiting for ${length(waits)}`;
    return h("a", { key: id, href: to.one("locks", lock), class: waits === null ? "holder" : "waiter" },
        h("title", {}, `${name} ${says}`),
        h("rect", { x, y, width: BOX.width, height: BOX.height, rx: 5 }),
        h("text", { x: x + 10, y: y + 18 }, cut(name)),
        h("text", { x: x + 10, y: y + 33, class: "small" }, says));
}

function line({ from, to: holder, lock, named }) {
    const x1 = from.x;
    const y1 = from.y + BOX.height / 2;
    const x2 = holder.x + BOX.width;
    const y2 = holder.y + BOX.height / 2;
    const turn = x1 - LABEL;
    const middle = (turn + x2) / 2;
    return h("g", { key: `${from.id} ${holder.id} ${lock}`, class: "edge" },
        h("title", {}, `${from.name} waits for ${holder.name}: ${lock}`),
        h("path", { d: `M${x1} ${y1}H${turn}C${middle} ${y1} ${middle} ${y2} ${x2 + 7} ${y2}` }),
        h("path", { class: "head", d: `M${x2 + 1} ${y2}l8 -4v8z` }),
        named && h("text", { x: x1 - 8, y: y1 - 5, "text-anchor": "end", class: "small" }, cut(lock, 17)));
}
