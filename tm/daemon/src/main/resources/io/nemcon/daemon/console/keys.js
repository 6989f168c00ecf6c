/** Shortcuts. They can be switched off, for programs that speak or press keys for people. */
import { h } from "./dom.js";
import { button } from "./parts.js";
import { open } from "./dialog.js";

const OFF = "nemcon.keys.off";

/** The page that each key opens. */
const PAGES = {
    1: "Now", 2: "Incidents", 3: "Transactions", 4: "Locks", 5: "Databases", 6: "Services", 7: "Cluster", 8: "Audit",
    9: "ZooKeeper", a: "Applications",
};

const HELP = [
    ...Object.entries(PAGES).map(([key, title]) => [key, `opens ${title}`]),
    ["/", "focuses the first filter"],
    ["j  k", "next and previous row"],
    ["Enter", "opens the row"],
    ["u", "goes up from a detail page to its list"],
    ["?", "shows these shortcuts"],
];

/** @param page returns the page that is shown now */
export function keys(page) {
    addEventListener("keydown", (event) => {
        // A dialog that has just been closed can keep the focus until the next frame.
        const typing = event.target.closest?.("input, select, textarea, dialog[open]");
        if (typing || event.ctrlKey || event.metaKey || event.altKey || localStorage.getItem(OFF)) {
            return;
        }
        if (press(event.key, page())) {
            event.preventDefault();
        }
    });
}

function press(key, page) {
    const inList = document.activeElement?.closest(".rows");
    if (Object.hasOwn(PAGES, key)) {
        location.hash = `#/${PAGES[key].toLowerCase()}`;
    } else if (key === "/") {
        document.querySelector(".filters input, .filters select")?.focus();
    } else if (key === "j" || (key === "ArrowDown" && inList)) {
        page.rows?.move(1);
    } else if (key === "k" || (key === "ArrowUp" && inList)) {
        page.rows?.move(-1);
    } else if (key === "u" && page.route.id !== null) {
        up(page.route.query.instance ? page.route.hash.split("?")[0] : `#/${page.route.name}`);
    } else if (key === "?") {
        shortcuts();
    } else {
        return false;
    }
    return true;
}

/** Going back keeps the list's filter and position. */
function up(list) {
    if (history.state?.from?.split("?")[0] === list) {
        history.back();
    } else {
        location.hash = list;
    }
}

export function shortcuts() {
    open("Keyboard shortcuts", (draw, close) => [
        h("dl", { class: "keys" }, HELP.map(([key, does]) => h("div", {}, h("dt", {}, h("kbd", {}, key)), h("dd", {}, does)))),
        h("label", { class: "option" }, h("input", {
            type: "checkbox",
            checked: !localStorage.getItem(OFF),
            onchange: ({ target }) => (target.checked ? localStorage.removeItem(OFF) : localStorage.setItem(OFF, "yes")),
        }), "Enable keyboard shortcuts"),
        h("div", { class: "buttons" }, button("Close", close, "main", { autofocus: true })),
    ]);
}
