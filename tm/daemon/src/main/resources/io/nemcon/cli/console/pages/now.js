/** The first page: what is wrong, since when, whose it is, and what one may do. */
import { h } from "../dom.js";
import { since } from "../time.js";
import { heading, icon, link, state } from "../parts.js";
import { areas, bears, leaderOf } from "../problems.js";
import { count, figure } from "../words.js";

export const now = {
    title: "Now",
    view: ({ watch }) => {
        const { found, answers } = watch;
        if (!watch.sure) {
            return [heading("Now"), h("p", { class: "none" }, "Loading")];
        }
        return [
            heading(found.length ? count(found.length, "problem", "problems") : "Nothing is wrong", null,
                h("p", { class: "none wide" }, summary(answers.status))),
            found.length > 0 && h("ol", { class: "problems" }, found.map(problem)),
            h("h2", { class: "unseen" }, "Areas"),
            h("ul", { class: "areas" }, areas(answers, found).map(area)),
        ];
    },
};

function summary(status) {
    const leader = leaderOf(status);
    return [
        leader ? `${leader.node} is the leader` : !status?.reading && "No leader",
        bears(status),
        leader && `${count(leader.sessionsAlive, "process", "processes")} connected`,
        leader && `${figure(leader.committed)} commit records kept`,
    ].filter(Boolean).join(" · ");
}

function problem({ key, level, what, why, since: at, seen, whose, steps }) {
    return h("li", { key, class: level },
        h("div", { class: "what" }, icon(level),
            h("div", {}, h("h2", {}, h("span", { class: "unseen" }, level === "bad" ? "Serious: " : "Warning: "), what),
                h("p", {}, why))),
        h("dl", {},
            h("div", {}, h("dt", {}, at ? "Since" : "Seen for"), h("dd", {}, since(at ?? seen))),
            h("div", {}, h("dt", {}, "Affects"), h("dd", {}, whose)),
            h("div", { class: "steps" }, h("dt", {}, "What to do"),
                steps.map(({ text, href }) => h("dd", { key: text }, link(href, text))))));
}

function area({ name, href, level, text }) {
    return h("li", { key: name }, h("a", { href }, state({ level, text: name }), h("span", {}, text)));
}
