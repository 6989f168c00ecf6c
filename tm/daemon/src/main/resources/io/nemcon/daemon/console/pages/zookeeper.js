/** The tree of ZooKeeper's clients and their sessions, as the node that serves this page has them. Read-only. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { ago, length } from "../time.js";
import { facts, filters, heading, link, section, state, table, to } from "../parts.js";
import { count, figure, sentence, size } from "../words.js";

/** The tree sends no events, so its pages are read again after this time. */
const EVERY_MS = 2_000;

const FORBIDDEN = 403;
const NOT_FOUND = 404;
const TREE_FAILED = 409;
const BYTES_PER_LINE = 16;
const KINDS = { PERSISTENT: "Persistent", EPHEMERAL: "Ephemeral", CONTAINER: "Container", TTL: "TTL", RELEASED: "Released" };

const below = (id) => to.one("zookeeper", id);

/** Nodes and sessions come and go, so one that is gone is a state of the page, with the reason in `absent`. */
async function look(path, query) {
    try {
        return await get(path, query);
    } catch (failed) {
        if (![FORBIDDEN, NOT_FOUND, TREE_FAILED].includes(failed.status)) {
            throw failed;
        }
        return { absent: failed.message, nodes: [], sessions: [] };
    }
}

const absent = (data) => h("div", { class: "empty" }, sentence(data.absent));

function kindOf(node) {
    if (node.kind === "RELEASED") {
        return state({ level: "warn", text: "Released" }, "It stays until the transaction that pins it has ended");
    }
    return node.pin ? "Pinned" : KINDS[node.kind];
}

function nodeList(name, nameOf, more) {
    return {
        get: look,
        field: "nodes",
        key: (node) => node.path,
        href: (node) => below(node.path),
        columns: [
            { name, at: "main", width: "minmax(9rem, 3fr)", cell: (node) => h("span", { title: node.path }, nameOf(node.path)) },
            { name: "Kind", at: "side", width: "7.5rem", cell: kindOf },
            { name: "Data", at: "meta", width: "5.5rem", cell: (node) => size(node.dataLength) },
            { name: "Children", at: "end", width: "9rem", cell: (node) => count(node.numChildren, "child", "children") },
            { name: "Modified", width: "7rem", cell: (node) => ago(node.mtime) },
        ],
        ...more,
    };
}

function childList(path, route) {
    return nodeList("Name", (child) => child.slice(child.lastIndexOf("/") + 1), {
        path: "zookeeper/children",
        label: "Children by name",
        query: () => ({ path, prefix: route.query.prefix }),
        none: () => (route.query.prefix ? "No child has a name with this prefix." : "This node has no children."),
    });
}

const children = (title, route, rows) => section(title, filters(route, [{ name: "prefix", label: "Name begins with" }]), rows.element);

export const tree = {
    title: "ZooKeeper",
    every: EVERY_MS,
    load: () => get("zookeeper"),
    list: (route) => childList("/", route),
    view: ({ data, route, rows }) => {
        if (data.state === "FAILED") {
            return [
                heading("ZooKeeper", state({ level: "bad", text: "Failed" })),
                h("p", {}, "The tree has failed on this node, and its ZooKeeper port is closed. Transactions and locks go on."),
                h("p", {}, "The node's log says why. Restart the node, and use ", link(to.page("cluster"), "another node's console"),
                    " to see the tree."),
            ];
        }
        if (data.state === "UNUSED") {
            return [heading("ZooKeeper"), h("div", { class: "empty" }, "No ZooKeeper client has used this group. Set ",
                h("code", {}, "zookeeper.listen"), " on the nodes that are to serve such clients.")];
        }
        return [
            heading("ZooKeeper"),
            facts([
                ["Nodes", figure(data.nodes)],
                ["Ephemeral nodes", figure(data.ephemeralNodes)],
                ["Sessions", figure(data.sessions)],
                ["Size", `${size(data.bytes)} of ${size(data.bytesLimit)}`],
                ["Latest zxid", h("code", {}, data.zxid)],
            ]),
            h("p", {}, link(below("sessions"), "All sessions"), " · ", link(to.page("locks", { prefix: "zk:" }), "All pins"), " · ",
                link(below("/"), "The root's ACL and data")),
            children("Nodes below /", route, rows),
        ];
    },
};

/** Links to the tree and to each ancestor of a node. */
function ancestors(path) {
    const names = path.split("/").slice(1, -1);
    return h("p", { class: "wide" }, link(to.page("zookeeper"), "ZooKeeper"), names.map((name, place) =>
        [" / ", link(below(`/${names.slice(0, place + 1).join("/")}`), name || "?")]));
}

const node = {
    title: (path) => path,
    every: EVERY_MS,
    load: (path) => look("zookeeper/node", { path }),
    list: (route) => childList(route.id, route),
    view: ({ data, route, rows }) => [
        heading(route.id, null, ancestors(route.id)),
        data.absent ? absent(data) : [
            stat(data),
            data.pin && h("p", {}, "A transaction pins this node with the lock ", link(to.one("locks", data.pin), data.pin), ". ",
                data.kind === "RELEASED" ? "The node was deleted or has lost its session, and disappears when that lock is released."
                    : "The node stays visible until that lock is released, even if it is deleted or its session ends."),
            section("Data", content(data)),
            section("ACL", table(["Scheme", "Id", "Permissions"], data.acl.map(({ scheme, id, permissions }) =>
                [scheme, id, permissions.join(", ").toLowerCase() || "none"]), "ACL")),
            data.numChildren > 0 && children(`Children (${figure(data.numChildren)})`, route, rows),
        ],
    ],
};

function stat(data) {
    return facts([
        ["Kind", KINDS[data.kind]],
        ["Session", data.ephemeralOwner && link(below(data.ephemeralOwner), data.ephemeralOwner)],
        ["Created", data.ctime && ago(data.ctime)],
        ["Modified", data.mtime && ago(data.mtime)],
        ["Data", size(data.dataLength)],
        ...["version", "cversion", "aversion", "czxid", "mzxid", "pzxid"].map((name) => [name, h("code", {}, data[name])]),
    ]);
}

function content({ data, dataLength }) {
    if (dataLength === 0) {
        return h("p", { class: "none" }, "This node has no data.");
    }
    if (!data) {
        return h("p", { class: "none" }, "The data is not shown, because the ACL does not let everybody read it.");
    }
    const binary = data.encoding === "HEX";
    return [
        binary && h("p", { class: "none" }, "The data is not text, so it is shown in hexadecimal."),
        h("pre", { class: binary ? "data hex" : "data", tabindex: "0", role: "region", "aria-label": "Data" },
            binary ? dump(data.content) : data.content),
        data.truncated && h("p", { class: "none" }, `This is only the beginning of ${size(dataLength)}.`),
    ];
}

/** Lines with an offset, the bytes, and those of them that are printable ASCII. */
function dump(hex) {
    const bytes = hex.match(/../g);
    const lines = [];
    for (let offset = 0; offset < bytes.length; offset += BYTES_PER_LINE) {
        const line = bytes.slice(offset, offset + BYTES_PER_LINE);
        const ascii = String.fromCharCode(...line.map((byte) => parseInt(byte, 16))).replace(/[^ -~]/g, ".");
        lines.push(`${offset.toString(16).padStart(4, "0")}  ${line.join(" ").padEnd(3 * BYTES_PER_LINE)} ${ascii}`);
    }
    return lines.join("\n");
}

const clientOf = ({ client }) => client ?? h("span", { class: "none" }, "not connected to this node");

const sessions = {
    title: "ZooKeeper sessions",
    every: EVERY_MS,
    load: () => look("zookeeper/sessions", { limit: 1 }),
    list: () => ({
        get: look,
        path: "zookeeper/sessions",
        field: "sessions",
        label: "Sessions, oldest first",
        key: ({ session }) => session,
        href: ({ session }) => below(session),
        query: () => ({}),
        columns: [
            { name: "Session", at: "main", width: "minmax(8rem, 1fr)", cell: ({ session }) => session },
            { name: "Client", at: "meta", width: "minmax(9rem, 2fr)", cell: clientOf },
            { name: "Timeout", at: "side", width: "6rem", unit: "timeout", cell: ({ timeoutMs }) => length(timeoutMs) },
            { name: "Ephemeral nodes", at: "end", width: "9rem", unit: "ephemeral", cell: (one) => figure(one.ephemeralNodes) },
        ],
        none: () => "No ZooKeeper client has a session.",
    }),
    view: ({ data, rows }) => [heading("ZooKeeper sessions", null, ancestors("/")), data.absent ? absent(data) : rows.element],
};

const session = {
    title: (id) => `Session ${id}`,
    every: EVERY_MS,
    load: (id) => look(`zookeeper/sessions/${part(id)}`, { limit: 1 }),
    list: (route) => nodeList("Path", (path) => path, {
        path: `zookeeper/sessions/${part(route.id)}`,
        label: "Ephemeral nodes by path",
        query: () => ({}),
        none: () => "This session has no ephemeral nodes.",
    }),
    view: ({ data, route, rows }) => [
        heading(`Session ${route.id}`, null, h("p", {}, link(to.page("zookeeper"), "ZooKeeper"), " / ", link(below("sessions"), "Sessions"))),
        data.absent ? absent(data) : [
            facts([["Client", clientOf(data)], ["Timeout", length(data.timeoutMs)], ["Ephemeral nodes", figure(data.ephemeralNodes)]]),
            section("Ephemeral nodes", rows.element),
        ],
    ],
};

/** Chooses the page for an id, which is a node's path, the word "sessions", or a session's id. */
export function belowTree(id) {
    if (id.startsWith("/")) {
        return node;
    }
    return id === "sessions" ? sessions : session;
}
