/** The first page: what is wrong, since when, whose it is, and what one may do. */
import { h } from "../dom.js";
import { get } from "../api.js";
import { since } from "../time.js";
import { decisions } from "../chart.js";
import { heading, icon, link, section, state } from "../parts.js";
import { bears, detailsOf, leaderOf, levelOf, pageOf } from "../problems.js";
import { count, figure } from "../words.js";

const SHOWN_MAX = 100;
const CHART_MS = 10_000;

export const now = {
    title: "Now",
    every: CHART_MS,
    load: () => get("decisions").catch(() => ({ minutes: [] })), // the problems are shown without the chart too
    view: ({ watch, data }) => {
        const { health, status } = watch;
        if (!health) {
            return [heading("Now"), h("p", { class: "none" }, watch.unchecked ?? "Loading")];
        }
        const total = health.problemCount;
        return [
            heading(total ? count(total, "problem") : "Nothing is wrong", null, h("p", { class: "none wide" }, summary(status))),
            total > 0 && problemList(health.problems.slice(0, SHOWN_MAX)),
            total > SHOWN_MAX && h("p", { class: "none" }, `And ${figure(total - SHOWN_MAX)} more, none of them worse.`),
            h("h2", { class: "unseen" }, "Areas"),
            h("ul", { class: "areas" }, health.areas.map(area)),
            data.minutes.length > 0 && section("Commits and rollbacks", decisions(data.minutes)),
        ];
    },
};

function summary(status) {
    const leader = leaderOf(status);
    return [
        leader ? `${leader.node} is the leader` : !status?.reading && "No leader",
        bears(status),
        leader && link("#/applications", `${count(leader.sessionsAlive, "process", "processes")} connected`),
        leader && `${count(leader.committed, "commit record")} kept`,
    ].filter(Boolean).map((part, place) => [place > 0 && " · ", part]);
}

export const problemList = (problems) => h("ol", { class: "problems" }, problems.map(problem));

function problem(one) {
    const level = levelOf(one.severity);
    return h("li", { key: one.key, class: level },
        h("div", { class: "what" }, icon(level),
            h("div", {}, h("h2", {}, h("span", { class: "unseen" }, level === "bad" ? "Critical: " : "Warning: "), one.summary),
                h("p", {}, one.detail))),
        h("dl", {},
            h("div", {}, h("dt", {}, one.since ? "Since" : "On this page for"), h("dd", {}, since(one.since ?? one.seen))),
            h("div", {}, h("dt", {}, "Affects"), h("dd", {}, one.affects)),
            h("div", { class: "steps" }, h("dt", {}, "What to do"), h("dd", {}, link(detailsOf(one), one.advice)))));
}

function area({ area: name, severity, summary: text }) {
    return h("li", { key: name }, h("a", { href: pageOf(name) },
        state({ level: levelOf(severity), text: name.charAt(0) + name.slice(1).toLowerCase() }), h("span", {}, text)));
}
