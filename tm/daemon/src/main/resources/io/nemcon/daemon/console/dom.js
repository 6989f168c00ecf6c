/**
 * Describes what is to be seen (h), and brings the document in line with it (patch). Elements that stay are kept, so
 * that focus, scroll position and selected text survive an update. Whatever users wrote is set as text, never parsed.
 */

const SVG = "http://www.w3.org/2000/svg";
const MADE = Symbol("what a node was made from");
const TEXT = { tag: "#text", props: {} };

/** Shows the characters that change the direction of writing by their numbers, so that no name can reverse a sentence. */
export const visible = (text) => text.replace(/\p{Bidi_Control}/gu,
    (mark) => `[U+${mark.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}]`);

/** Describes an element. Children may be elements, texts, lists of them, DOM nodes, or nothing. */
export function h(tag, props, ...children) {
    return { tag, props: props ?? {}, children };
}

function present(children) {
    return children.flat(Infinity).filter((child) => child != null && typeof child !== "boolean" && child !== "");
}

/** Makes these children the only ones of an element. */
export function patch(parent, ...children) {
    const old = [...parent.childNodes];
    const next = present(children).map((child) => {
        if (child instanceof Node) {
            return child;
        }
        const made = typeof child === "object" ? child : TEXT;
        const at = old.findIndex((node) => node && fits(node, made));
        const node = at < 0 ? create(parent, made) : old[at];
        if (at >= 0) {
            old[at] = null;
        }
        if (made === TEXT) {
            const text = visible(String(child));
            if (node.data !== text) {
                node.data = text;
            }
        } else {
            update(node, child);
        }
        return node;
    });
    const kept = new Set(next);
    for (const node of [...parent.childNodes]) {
        if (!kept.has(node)) {
            node.remove();
        }
    }
    next.forEach((node, place) => {
        if (parent.childNodes[place] !== node) {
            parent.insertBefore(node, parent.childNodes[place] ?? null);
        }
    });
}

function fits(node, made) {
    const before = node[MADE];
    return before !== undefined && before.tag === made.tag && before.props.key === made.props.key;
}

function create(parent, made) {
    let node;
    if (made === TEXT) {
        node = document.createTextNode("");
    } else if (made.tag === "svg" || parent.namespaceURI === SVG) {
        node = document.createElementNS(SVG, made.tag);
    } else {
        node = document.createElement(made.tag);
    }
    node[MADE] = { tag: made.tag, props: { key: made.props.key } };
    return node;
}

function update(node, made) {
    const before = node[MADE].props;
    for (const name of new Set([...Object.keys(before), ...Object.keys(made.props)])) {
        if (before[name] !== made.props[name]) {
            set(node, name, made.props[name]);
        }
    }
    node[MADE] = made;
    patch(node, ...made.children);
}

function set(node, name, value) {
    if (name === "key") {
        return;
    }
    if (name.startsWith("on")) {
        node[name] = value ?? null; // a function: the policy of this page lets no text become code
    } else if (name === "css") {
        Object.entries(value ?? {}).forEach(([property, text]) => node.style.setProperty(property, text));
    } else if (name === "value") {
        if (node !== document.activeElement) {
            node.value = value ?? ""; // never takes away what somebody is typing
        }
    } else if (value == null || value === false || (name === "href" && !isPage(value))) {
        node.removeAttribute(name);
    } else {
        node.setAttribute(name, value === true ? "" : visible(String(value)));
    }
}

/** A link leads to a page, and never runs a script, whoever wrote its address. */
function isPage(address) {
    try {
        return ["http:", "https:"].includes(new URL(address, location.href).protocol);
    } catch {
        return false;
    }
}
