/** The nodes of the group: roles, lag, versions, disks, and who led when. */
import { h } from "../dom.js";
import { ago, clock, length } from "../time.js";
import { button, heading, link, section, state, table } from "../parts.js";
import { commands } from "../commands.js";
import { bears, leaderOf } from "../problems.js";
import { figure, size } from "../words.js";

const ROLES = {
    leader: { level: "ok", text: "Leader" },
    follower: { level: "ok", text: "Follower" },
    candidate: { level: "warn", text: "Candidate" },
    observer: { level: "ok", text: "Observer" },
};

const UNCLEAN = "the group would lose its majority";

export const cluster = {
    title: "Cluster",
    view: ({ watch: { status, health }, act }) => (status ? nodes(status, health, leaderOf(status) && act) : heading("Cluster")),
};

/** @param act lets a person change the group; missing for a reader, and without a leader */
function nodes(status, health, act) {
    const hasSuccessor = status.nodes.some((node) => node.role === "follower" && node.kind !== "observer");
    return [
        heading("Cluster", act && hasSuccessor && button("Transfer leadership…", () => act(lead(status))),
            h("p", { class: "none" }, bears(status))),
        h("div", { class: "nodes" },
            table(["Node", "Role", "Behind", "Version", "Disk", "Uptime", ...(act ? ["Actions"] : [])],
                status.nodes.map((node) => row(node, status, health, act)), "Nodes")),
        act && h("form", { class: "filters", onsubmit: (event) => {
            event.preventDefault();
            act(member("add", event.target.elements.node.value.trim()));
        } }, h("label", {}, h("span", {}, "A new node, as host:port"), h("input", { name: "node", required: true })),
        h("button", { type: "submit" }, "Add…")),
        elections(status),
    ];
}

function row(node, status, health, act) {
    const name = h("span", {}, h("b", {}, node.node), node.node === status.self && h("small", {}, " serves this console"),
        node.http && node.node !== status.self && h("small", {}, " ", link(node.http, "its console")));
    if (node.error) {
        return [name, state({ level: "bad", text: "No answer" }, node.error), "", "", "", "", ...actions(node, status, act)];
    }
    const role = ROLES[node.role] ?? { level: "warn", text: node.role };
    const slow = health?.problems.find(({ rule, subject }) => rule === "DISK_SLOW" && subject === node.node);
    return [
        name,
        [state(role), node.kind === "observer" && node.role !== "observer" && h("small", {}, " observer")],
        figure(node.behind ?? Math.max(0, (leaderOf(status)?.appliedIndex ?? node.appliedIndex) - node.appliedIndex)),
        [node.version, node.ledgerVersion !== node.ledgerVersionKnown
            && h("small", {}, ` ledger ${node.ledgerVersion}, supports ${node.ledgerVersionKnown}`)],
        [slow && [state({ level: "bad", text: "Slow" }, slow.detail), " "],
            node.diskTotal ? `${size(node.diskFree)} of ${size(node.diskTotal)} free` : "–"],
        node.upMs == null ? "–" : length(node.upMs),
        ...actions(node, status, act),
    ];
}

/** Returns the cell with the buttons, or no cell. */
function actions(node, status, act) {
    return !act ? [] : [h("span", { class: "actions" },
        node.kind === "observer" && button("Promote…", () => act(member("promote", node.node)), "quiet"),
        node.role === "follower" && node.kind !== "observer" && button("Make leader…", () => act(lead(status, node.node)), "quiet"),
        status.nodes.length > 1 && button("Remove…", () => act(member("remove", node.node)), "quiet", { "aria-label": `Remove ${node.node}…` }))];
}

function lead(status, node) {
    const from = leaderOf(status).node;
    return {
        title: node ? `Make ${node} the leader` : "Transfer leadership",
        verb: "Transfer",
        effect: `${from} stops being the leader. Running transactions pause for a moment and continue.`,
        path: "leader",
        body: { from, node },
        command: () => commands.transfer(from, node),
        done: node ? `${node} was asked to become the leader` : "Another voter is now the leader",
    };
}

const MEMBERS = {
    add: ["Add", "It becomes an observer and replicates the log. Promote it once it has caught up."],
    promote: ["Promote", "From then on it votes, and counts towards the quorum."],
    remove: ["Remove", `Stop the node afterwards, and delete its data before you add it again. Refused if ${UNCLEAN}.`],
};

function member(verb, node) {
    const [word, effect] = MEMBERS[verb];
    return {
        title: `${word} ${node}`,
        verb: word,
        effect,
        path: "members",
        body: { verb, node },
        command: () => commands.member(verb, node),
        done: `${word} ${node}: done`,
    };
}

function elections({ elections: seen }) {
    return seen?.length > 0 && section("Leader history", h("ol", { class: "line" }, seen.map(({ at, term, leader }) =>
        h("li", { key: term }, h("div", { class: "when" }, clock(at), " · ", ago(at)),
            h("div", {}, leader ? h("b", {}, leader) : "nobody", h("small", {}, ` term ${term}`))))));
}
