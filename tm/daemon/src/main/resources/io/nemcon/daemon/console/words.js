/** The group's own words, in sentences for people. */

export const OUTCOMES = {
    COMMITTED: { level: "ok", text: "Committed" },
    ABORTED: { level: "off", text: "Rolled back" },
    PENDING: { level: "warn", text: "Pending" },
    FORGOTTEN: { level: "bad", text: "Forgotten" },
};

const REASONS = {
    APPLICATION: "The application rolled it back.",
    VOTED_NO: "A database refused to prepare its branch.",
    PREPARE_UNANSWERED: "A database did not answer when it was asked to prepare.",
    TIMEOUT: "The transaction timed out.",
    SESSION_ENDED: "Its application ended before it had decided.",
    OWNER_UNKNOWN: "Its application does not know it, or was disconnected.",
    BELOW_WATERMARK: "Its application had already abandoned it.",
    OPERATOR: "An operator decided.",
    LIMIT_REACHED: "A limit of the group did not let it commit. The application's error names the limit.",
    OWNER_FAILED: "An error in its application, such as too little memory, ended the commit.",
    JOINED_VOTED_NO: "A service that took part refused to commit.",
    JOINED_UNANSWERED: "A service that took part did not answer in time.",
    JOINED_SESSION_ENDED: "A service that took part ended before the decision.",
    LOCK_LOST: "A lock that it relied on was lost.",
    DEADLOCK: "It was the victim of a deadlock.",
};

/** Says why a transaction ended as it did, or why it has not ended. */
export function why(tx) {
    if (tx.reason && tx.reason !== "NONE") {
        return REASONS[tx.reason] ?? tx.reason;
    }
    if (tx.outcome === "COMMITTED") {
        return tx.unfinished > 0
            ? "It is decided. Agents commit what is left as soon as they reach its databases."
            : "All its branches have committed.";
    }
    if (tx.outcome === "FORGOTTEN") {
        return "A database has a branch of it that is still prepared. The group no longer has its outcome, so an"
            + " operator has to decide.";
    }
    if (tx.outcome === "PENDING") {
        return tx.deciders?.length || !tx.owner.alive
            ? "Its last resource decides it by a local commit. The group is waiting for that database's answer."
            : "Its application has not decided yet.";
    }
    return "";
}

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

/** Begins a text of the group as a sentence, and ends it as one. */
export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1) + (/[.:?!]$/.test(text) ? "" : ".");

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
