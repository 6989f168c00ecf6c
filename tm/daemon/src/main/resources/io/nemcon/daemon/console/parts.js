/** Pieces that several pages are made of. */
import { h } from "./dom.js";

/** One shape for each level, for those who can't tell its colour. */
const SHAPES = {
    ok: ["M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13z", "M5 8.3l2.1 2.1L11 6.2"],
    warn: ["M8 1.8L15 14H1z", "M8 6.2v3.6M8 11.9v.2"],
    bad: ["M5.2 1.5h5.6l3.7 3.7v5.6l-3.7 3.7H5.2l-3.7-3.7V5.2z", "M5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4"],
    off: ["M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13z", "M5 8h6"],
};

export function icon(level) {
    const [outline, sign] = SHAPES[level];
    return h("svg", { class: `icon ${level}`, viewBox: "0 0 16 16", "aria-hidden": "true" },
        h("path", { class: "outline", d: outline }), h("path", { class: "sign", d: sign }));
}

/** A state: its shape, its colour and its word. */
export function state({ level, text }, title) {
    return h("span", { class: `state ${level}`, title }, icon(level), h("span", {}, text));
}

/** @param entries [name, value] each; those without a value are left out */
export function facts(entries) {
    return h("dl", { class: "facts" }, entries.filter(([, value]) => value != null && value !== "").map(([name, value]) =>
        h("div", { key: name }, h("dt", {}, name), h("dd", {}, value))));
}

export const link = (href, ...text) => h("a", { href }, text);

/** Links to pages of the console. Names may have any letters. */
export const to = {
    page: (page, query = {}) => {
        const filled = Object.entries(query).filter(([, value]) => value !== "" && value != null);
        return `#/${page}${filled.length ? `?${new URLSearchParams(filled)}` : ""}`;
    },
    one: (page, name) => `#/${page}/${encodeURIComponent(name)}`,
};

export function button(text, onclick, kind = "", more = {}) {
    return h("button", { type: "button", class: kind, onclick, ...more }, text);
}

/** A name within a sentence. One in a right-to-left script leaves the words around it in their order. */
export const named = (name) => h("bdi", {}, name);

/** A command for a terminal, with a button that copies it where the browser allows that. */
export function command(text) {
    const copy = async (event) => {
        const { currentTarget } = event;
        await navigator.clipboard.writeText(text);
        currentTarget.dataset.done = "yes";
        setTimeout(() => delete currentTarget.dataset.done, 2000);
    };
    return h("div", { class: "command" }, h("code", {}, text),
        navigator.clipboard && button("Copy", copy, "quiet", { "aria-label": `Copy: ${text}` }));
}

/** Advice of the group: sentences, and the commands that belong to them. */
export function advice(steps) {
    return steps.map((step) => (step.startsWith("nemcon ") ? command(step) : h("p", {}, step)));
}

export function section(title, ...children) {
    return h("section", { key: title }, h("h2", {}, title), children);
}

export function heading(title, aside, ...below) {
    return h("header", { class: "heading" }, h("div", {}, h("h1", { tabindex: "-1" }, title), aside), below);
}

/** A table that is short enough to be drawn as a whole. */
export function table(names, rows, label) {
    return h("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": label },
        h("table", {}, h("thead", {}, h("tr", {}, names.map((name) => h("th", { scope: "col" }, name)))),
            h("tbody", {}, rows.map((cells) => h("tr", {}, cells.map((cell, place) =>
                h("td", { "data-name": names[place] || null }, cell)))))));
}

/** Fields above a list that say what it shows. They are part of the page's address, so that a view can be shared. */
export function filters(route, fields) {
    const change = (event) => route.change({ [event.target.name]: event.target.value.trim() });
    return h("form", { class: "filters", role: "search", onsubmit: (event) => event.preventDefault() },
        fields.map(({ name, label, options }) => h("label", { key: name }, h("span", {}, label), options
            ? h("select", { name, onchange: change }, options.map(([value, text]) =>
                h("option", { value, selected: (route.query[name] ?? "") === value }, text)))
            : h("input", { name, type: "search", value: route.query[name] ?? "", autocomplete: "off", oninput: change }))));
}
