/** The console: one page at a time, chosen by the address, kept up to date while the group works. */
import { h, patch, visible } from "./dom.js";
import { clock, tick } from "./time.js";
import { Watch } from "./watch.js";
import { Page } from "./page.js";
import { decide } from "./dialog.js";
import { button, icon, link, named, to } from "./parts.js";
import { leaderOf, levelOf } from "./problems.js";
import { count } from "./words.js";
import { keys, shortcuts } from "./keys.js";
import { enter, logout } from "./login.js";
import { now } from "./pages/now.js";
import { applications } from "./pages/applications.js";
import { cluster } from "./pages/cluster.js";
import { transaction, transactions } from "./pages/transactions.js";
import { incident, incidents } from "./pages/incidents.js";
import { lock, locks } from "./pages/locks.js";
import { service, services } from "./pages/services.js";
import { database, databases } from "./pages/databases.js";
import { audit } from "./pages/audit.js";
import { belowTree, tree } from "./pages/zookeeper.js";

/** Pages in the order of the menu, each with the page of one of its rows, or a function that chooses it by the id. */
const PAGES = {
    now: [now],
    incidents: [incidents, incident],
    transactions: [transactions, transaction],
    locks: [locks, lock],
    databases: [databases, database],
    services: [services, service],
    applications: [applications],
    cluster: [cluster],
    audit: [audit],
    zookeeper: [tree, belowTree],
};

const THEMES = { auto: "light dark", light: "light", dark: "dark" };
const THEME = "nemcon.theme";

const root = document.getElementById("app");
const said = document.getElementById("said");

let session = { person: null, loginNeeded: false };
let page = null;
let notice = null;
let leaving = false;

/** Where the window and the keyboard were on each page that has been left, by its address. */
const positions = new Map();

const watch = new Watch(draw, (topics) => page?.changed(topics));

/** Reads the address: #/transactions/ID?state=PENDING. */
function route() {
    const [path, query] = location.hash.replace(/^#\/?/, "").split("?");
    const [name, ...rest] = path.split("/");
    const known = Object.hasOwn(PAGES, name) ? name : "now";
    const id = rest.length > 0 && PAGES[known][1] ? decoded(rest.join("/")) : null;
    return { hash: location.hash, name: known, id, query: Object.fromEntries(new URLSearchParams(query)), change };
}

/** Somebody may have typed the address. */
function decoded(name) {
    try {
        return decodeURIComponent(name);
    } catch {
        return name;
    }
}

/** Changes filters, and the address with them; going back leads to the page before, not to the filter before. */
function change(filters) {
    const { name, id, query } = page.route;
    const path = id === null ? name : `${name}/${encodeURIComponent(id)}`;
    history.replaceState(history.state, "", to.page(path, { ...query, after: "", ...filters }));
    page.turnTo(route());
}

function show() {
    const next = route();
    const isBack = history.state?.visited;
    const before = page?.route;
    if (before) {
        positions.set(before.hash, page.position());
    }
    history.replaceState({ visited: true, from: isBack ? history.state.from : before?.hash }, "");
    const position = isBack ? positions.get(next.hash) : null;
    document.querySelector("dialog")?.close(); // it belongs to the page that is left
    page?.close();
    notice = null;
    const chosen = PAGES[next.name][next.id === null ? 0 : 1];
    page = new Page(typeof chosen === "function" ? chosen(next.id) : chosen, next, watch, draw, position);
    scrollTo(0, 0);
    draw();
    root.querySelector("h1")?.focus({ preventScroll: true });
}

/** The name of whoever has logged in; null if nobody has. */
const user = () => session.person ?? session.name ?? null;

function act(what) {
    decide(what, user(), (done) => {
        notice = done;
        page.changed([]);
        watch.look();
        draw();
    });
}

function draw() {
    if (!page || leaving) {
        return;
    }
    const title = page.title();
    const found = watch.health?.problemCount ?? 0;
    const group = watch.status?.group;
    document.title = visible(`${found ? `(${found}) ` : ""}${title} – ${group ? `${group} – ` : ""}Nemcon`);
    patch(root,
        h("header", { class: "bar" },
            h("a", { class: "skip", href: location.hash || "#/now", onclick: skip }, "Skip to the content"),
            h("a", { class: "product", href: "#/now" }, "Nemcon"),
            group && h("b", { class: "group", title: `Group ${group}` }, named(group)),
            health(),
            h("span", { class: "tools" },
                button("Keys", shortcuts, "quiet keyboard", { title: "Shortcuts: ?" }),
                button(["Theme", h("span", { class: "wide-only" }, `: ${theme()}`)], nextTheme, "quiet"),
                user() && h("span", { class: "user", title: user() }, named(user()), session.role && h("small", {}, ` (${session.role})`)),
                session.person && button("Log out", leave, "quiet"))),
        h("nav", { "aria-label": "Pages" }, Object.entries(PAGES).map(([name, [{ title: text }]]) =>
            h("a", { href: `#/${name}`, "aria-current": name === page.route.name ? "page" : null }, text))),
        h("main", { id: "content" }, trouble(), notice && h("p", { class: "notice", role: "status" }, icon("ok"), h("span", {}, notice),
            button("Close", () => {
                notice = null;
                draw();
            }, "quiet")),
        h("div", { key: page.key, class: `page ${page.route.name}` }, page.view({ watch, act: session.role === "reader" ? null : act }))));
    page.drawn();
    const words = !watch.health ? "" : found ? count(found, "problem", "problems") : "Nothing is wrong";
    if (said.textContent !== words) {
        said.textContent = words;
    }
}

function skip(event) {
    event.preventDefault();
    root.querySelector("h1").focus();
}

function health() {
    if (watch.lostSince) {
        return link("#/now", icon("bad"), "No connection");
    }
    if (!watch.health) {
        return watch.unchecked && link("#/now", icon("warn"), "Not checked");
    }
    const { severity, problemCount } = watch.health;
    return link("#/now", icon(levelOf(severity)), problemCount ? count(problemCount, "problem") : "Healthy");
}

/** Says above every page that what it shows may be old. */
function trouble() {
    const as = (from) => [" What you see is from ", clock(new Date(from).toISOString()), "."];
    if (watch.lostSince) {
        const others = (watch.status?.nodes ?? []).filter((node) => node.http && node.node !== watch.status.self && !node.error);
        return h("p", { class: "trouble", role: "alert" }, icon("bad"), h("span", {}, h("b", {}, "This node does not answer."),
            watch.heardAt !== null && as(watch.heardAt), " The page retries automatically.",
            others.length > 0 && [" Another node's console: ", others.map((node) => [link(node.http, node.node), " "])]));
    }
    if (watch.status?.reading && page.route.name !== "now") {
        return h("p", { class: "trouble", role: "alert" }, icon("warn"), h("span", {}, h("b", {}, "This node is still reading its log."),
            " Lists are available when it has finished."));
    }
    if (watch.status && !leaderOf(watch.status) && page.route.name !== "now") {
        return h("p", { class: "trouble", role: "alert" }, icon("bad"), h("span", {}, h("b", {}, "The group has no leader."),
            page.readAt && as(page.readAt), " ", link("#/now", "What to do")));
    }
    return page.failed && h("p", { class: "trouble", role: "alert" }, icon("warn"), h("span", {}, page.failed, page.readAt && as(page.readAt)));
}

const theme = () => localStorage.getItem(THEME) ?? "auto";

function applyTheme() {
    document.documentElement.style.colorScheme = THEMES[theme()] ?? THEMES.auto;
}

function nextTheme() {
    const names = Object.keys(THEMES);
    localStorage.setItem(THEME, names[(names.indexOf(theme()) + 1) % names.length]);
    applyTheme();
    draw();
}

function leave() {
    leaving = true;
    page.close();
    said.textContent = "";
    logout(root);
}

async function start() {
    applyTheme();
    history.scrollRestoration = "manual"; // a list is not there yet when the browser would scroll
    session = await enter(root);
    watch.start();
    addEventListener("hashchange", show);
    addEventListener("scroll", () => page.scrolled(), { passive: true });
    addEventListener("resize", () => page.scrolled());
    keys(() => page);
    setInterval(tick, 1000);
    show();
}

start();
