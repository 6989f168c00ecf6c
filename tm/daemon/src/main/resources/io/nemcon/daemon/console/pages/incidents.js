/** What agents may not settle: evidence, advice, and a person's decision. */
import { h } from "../dom.js";
import { get, part } from "../api.js";
import { ago, clock, since } from "../time.js";
import { advice, button, facts, filters, heading, link, section, state, table, to } from "../parts.js";
import { commands } from "../commands.js";
import { levelOf } from "../problems.js";
import { closing, count, sentence, shortId, some } from "../words.js";
import { databaseLinks, outcome, resolve } from "./transactions.js";

const IN_DOUBT = ["FORGOTTEN", "PENDING"];
const DOUBTS_MAX = 20;

/** Commands for which the page has buttons. */
const BUTTONS = /^nemcon (tx resolve|incident close|incident resume) /;

export const incidents = {
    title: "Incidents",
    topics: ["incidents", "transactions"],
    list: (route) => ({
        path: "incidents",
        field: "incidents",
        label: "Incidents, oldest first",
        key: (incident) => incident.incident,
        href: (incident) => to.one("incidents", incident.incident),
        query: () => ({ closed: route.query.closed }),
        columns: [
            { name: "What", at: "main", width: "minmax(12rem, 3fr)", cell: what },
            { name: "Since", at: "side", width: "5rem", cell: (incident) => since(incident.openedAt) },
            { name: "Database", at: "meta", width: "minmax(6rem, 1fr)", cell: (incident) => incident.resource },
            { name: "Evidence", width: "minmax(8rem, 2fr)", cell: (incident) => incident.closing
                ? `${incident.closing.who}: ${incident.closing.reason}` : incident.evidence },
            { name: "No.", at: "end", width: "4rem", cell: (incident) => incident.incident },
        ],
        none: () => (route.query.closed ? "No incident was closed." : "No incident is open."),
    }),
    load: async () => {
        const pages = await Promise.all(IN_DOUBT.map((wanted) => get("transactions", { state: wanted, limit: DOUBTS_MAX })));
        return { doubts: pages.flatMap((page) => page.transactions), more: pages.some((page) => page.more) };
    },
    view: ({ route, rows, data }) => [
        heading("In doubt and incidents", null, h("p", { class: "none" },
            "Agents finish transactions by themselves. An incident is a problem that needs an operator.")),
        filters(route, [{ name: "closed", label: "Incidents", options: [["", "open"], ["true", "closed"]] }]),
        rows.element,
        data.doubts.length > 0 && section("Transactions in doubt", table(["Transaction", "State", "Since", "Application", "Databases"],
            data.doubts.map((tx) => [link(to.one("transactions", tx.tx), h("span", { title: tx.tx }, shortId(tx.tx))), outcome(tx),
                since(tx.since), tx.owner.name ?? "unknown", some(tx.resources)]), "Transactions in doubt"),
        data.more && h("p", {}, link(to.page("transactions", { state: "FORGOTTEN" }), "See all"))),
    ],
};

const what = (incident) => state({ level: incident.closing ? "ok" : levelOf(incident.severity), text: incident.summary });

export const incident = {
    title: (id) => `Incident ${id}`,
    topics: ["incidents", "transactions"],
    load: async (id) => {
        const found = await get(`incidents/${part(id)}`);
        const tx = found.tx && await get(`transactions/${part(found.tx)}`).catch(() => null);
        return { found, tx };
    },
    view: ({ data: { found, tx }, act }) => [
        heading(found.summary, state(found.closing ? { level: "ok", text: "Closed" } : { level: levelOf(found.severity), text: "Open" }),
            h("p", {}, `Incident ${found.incident}, ${found.kind}: ${sentence(found.meaning)}`)),
        facts([
            ["Since", ago(found.openedAt)],
            ["Last seen", [ago(found.lastSeenAt), `, ${count(found.reports, "report")}`]],
            ["Affects", [link(to.one("databases", found.resource), found.resource), tx?.owner.name && `, application ${tx.owner.name}`]],
            ["Transaction", found.tx && link(to.one("transactions", found.tx), h("span", { title: found.tx },
                found.kind === "FOREIGN_BRANCH" ? found.tx : shortId(found.tx)))], // short names are for this group's own
            ["Databases of the transaction", found.tx && databaseLinks(found.databases)],
            ["Branch", found.branch && h("code", {}, found.branch)],
        ]),
        section("Evidence, as it was reported", h("p", { class: "evidence" }, found.evidence)),
        found.loss && section("The loss", h("p", {}, found.loss.summary)),
        found.closing
            ? section("How it was resolved", h("p", {}, `${found.closing.who}: ${found.closing.reason}`),
                h("p", { class: "none" }, clock(found.closing.at), " · ", ago(found.closing.at)))
            : section("What to do", advice(found.whatToDo.filter((step) => !BUTTONS.test(step))),
                act && h("div", { class: "buttons" }, decisions(found, act)),
                h("details", {}, h("summary", {}, "In a terminal"), advice(found.whatToDo.filter((step) => BUTTONS.test(step))))),
    ],
};

function decisions(found, act) {
    if (found.kind === "FORGOTTEN_BRANCH" && found.tx) {
        return [
            button("Commit…", () => act(resolve(found, "commit")), "main"),
            button("Roll back…", () => act(resolve(found, "rollback")), "main"),
            button("Close without a decision…", () => act(close(found)), "quiet"),
        ];
    }
    if (found.loss) {
        return [
            button(found.loss.suspended ? "Resume work…" : "Close its incidents…", () => act(resume(found)), "main"),
            found.loss.held.length > 0 && button("Look for the held transactions elsewhere…", () => act(examine(found)), "quiet"),
        ];
    }
    return button("Close the incident…", () => act(close(found)), "main");
}

const SEVERAL = "several-databases";

function resume({ incident: id, resource, loss }) {
    const held = [...new Map(loss.held.map((branch) => [branch.tx, branch])).values()];
    const seen = [...loss.lostBranches, ...loss.held.map((branch) => branch.incident)].join(",");
    const scope = { name: "scope", label: "What has lost commits?", options: [
        ["only-this-database", `Only ${resource}${held.length ? `. Agents commit ${count(held.length, "held transaction")}` : ""}`],
        [SEVERAL, "Several databases were restored"],
    ] };
    const decision = (branch) => ({
        name: branch.tx,
        label: `Transaction ${shortId(branch.tx)} is ${branch.evidence}`,
        options: [["commit", "Commit"], ["rollback", "Roll back"]],
    });
    const body = (answers) => {
        const chosen = (verb) => held.map((branch) => branch.tx).filter((tx) => answers[tx] === verb).join(",");
        return answers.scope === SEVERAL
            ? { seen, scope: SEVERAL, commit: chosen("commit"), rollback: chosen("rollback") }
            : { seen, scope: "only-this-database" };
    };
    return {
        title: loss.suspended ? `Resume work in ${resource}` : `Close the incidents of the loss in ${resource}`,
        verb: loss.suspended ? "Resume" : "Close them",
        effect: `${loss.summary} The missing commits are not brought back.`,
        final: true,
        path: `incidents/${id}/resume`,
        questions: (answers) => (loss.suspended ? [scope, ...(answers.scope === SEVERAL ? held.map(decision) : [])] : []),
        body,
        foresee: (answer) => `Would close ${count(answer.closed.length, "incident")}: ${answer.closed.join(", ")}.`,
        command: (option, answers) => commands.resume(id, answers.scope ? body(answers) : {}),
        done: `The incidents of the loss are closed, and applications can use ${resource}`,
    };
}

function examine(found) {
    return {
        title: "Record that several databases were restored",
        verb: "Record it",
        effect: `Agents then look for each transaction that ${found.resource} holds in the other databases.`,
        path: `incidents/${found.incident}/restored`,
        body: { scope: SEVERAL },
        command: () => commands.restored(found.incident, SEVERAL),
        done: `Recorded. ${found.resource} stays suspended until you resume work`,
    };
}

function close(found) {
    return {
        title: `Close incident ${found.incident}`,
        verb: "Close it",
        effect: closing(found),
        path: `incidents/${found.incident}/close`,
        body: {},
        command: () => commands.close(found.incident),
        done: `Incident ${found.incident} is closed`,
    };
}
