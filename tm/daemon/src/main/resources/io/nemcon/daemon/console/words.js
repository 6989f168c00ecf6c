/** The group's own words, in sentences for people. */

export const TRANSACTION_STATES = {
    ACTIVE: { level: "off", text: "Active" },
    IN_DOUBT: { level: "warn", text: "In doubt" },
    NEEDS_OPERATOR: { level: "bad", text: "Needs an operator" },
    COMMITTING: { level: "warn", text: "Committing" },
    ROLLING_BACK: { level: "warn", text: "Rolling back" },
    NOT_FINISHED: { level: "warn", text: "Not finished" },
    COMMITTED: { level: "ok", text: "Committed" },
    ROLLED_BACK: { level: "off", text: "Rolled back" },
    UNKNOWN: { level: "off", text: "Unknown" },
};

/** Of the id's four parts (group, incarnation, session, number) the last two tell transactions of one group apart. */
const ID = /^[0-9a-f]{24}([0-9a-f]{16})([0-9a-f]{16})$/;

/** s28672-45: session and number. The command line and the search take this name too. */
export function shortId(tx) {
    const parts = ID.exec(tx);
    return parts ? `s${BigInt(`0x${parts[1]}`)}-${BigInt(`0x${parts[2]}`)}` : tx;
}

/** What closing an incident brings about. */
export function closing(incident) {
    switch (incident.kind) {
        case "FORGOTTEN_BRANCH":
        case "FOREIGN_BRANCH":
            return "Its branch counts as finished, and is reported again if it is still prepared.";
        case "RESOURCE_NOT_SCANNED":
            return "It is reported again until an agent has scanned the database.";
        default:
            return "Its branch counts as finished.";
    }
}

export const CLAIMS = {
    HELD: { level: "ok", text: "Held" },
    WAITING: { level: "off", text: "Waiting" },
    COMMITTING: { level: "off", text: "Committing" },
    RESERVED: { level: "warn", text: "Reserved" },
};

export const CLAIM_HELP = {
    COMMITTING: "Its transaction is decided, and not finished everywhere. Until then nobody else gets the lock.",
    RESERVED: "The holder's process is gone. Nobody else gets the lock until the delay that it had requested has passed.",
};

export const HEALTH = {
    UP: { level: "ok", text: "Up" },
    DRAINING: { level: "warn", text: "Draining" },
    DOWN: { level: "bad", text: "Down" },
    UNKNOWN: { level: "off", text: "Unknown" },
};

/** Begins a text of the group as a sentence, and ends it as one. One of these names at its beginning keeps its case. */
export function sentence(text, ...names) {
    const isName = names.some((name) => name && text.startsWith(`${name} `));
    return (isName ? text : text.charAt(0).toUpperCase() + text.slice(1)) + (/[.:?!]$/.test(text) ? "" : ".");
}

const number = new Intl.NumberFormat("en");

/** 1 node, 2 nodes, 1,200 nodes. */
export function count(amount, one, many = `${one}s`) {
    return `${number.format(amount)} ${amount === 1 ? one : many}`;
}

export const figure = (value) => number.format(value);

/** a, b and 3 more. */
export function some(names, most = 3) {
    const shown = names.slice(0, most).join(", ");
    return names.length > most ? `${shown} and ${names.length - most} more` : shown;
}

const UNITS = ["B", "kB", "MB", "GB", "TB"];

export function size(bytes) {
    const unit = Math.min(UNITS.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, bytes)) / 3)));
    const value = bytes / 1000 ** unit;
    return `${value < 10 && unit > 0 ? value.toFixed(1) : Math.round(value)} ${UNITS[unit]}`;
}
