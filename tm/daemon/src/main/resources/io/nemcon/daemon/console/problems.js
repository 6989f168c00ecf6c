/** Shows the problems that the node has found. The rules and their ranking are the node's: none is applied here. */
import { count } from "./words.js";
import { to } from "./parts.js";

const LEVELS = { CRITICAL: "bad", WARNING: "warn" };

/** The colour and shape for a severity. */
export const levelOf = (severity) => (severity ? LEVELS[severity] ?? "bad" : "ok");

/** Each area's page has the area's name. */
export const pageOf = (area) => to.page(area.toLowerCase());

/** Returns the address of the page that says more about a problem. */
export function detailsOf({ rule, area, subject }) {
    if (rule === "PREPARED_TOO_LONG" || rule === "PREPARED_NEAR_LIMIT") {
        return to.page("transactions", { resource: subject });
    }
    return subject === null || area === "CLUSTER" ? pageOf(area) : to.one(area.toLowerCase(), subject);
}

/** A few words for a row of a list. Other rules get the word for their severity. */
const STATES = {
    INCIDENT: "Incident",
    MINOR_INCIDENT: "Incident",
    DATABASE_UNREACHABLE: "Unreachable",
    RECOVERY_STOPPED: "No agent",
    NO_AGENT: "No agent",
    AGENT_SILENT: "Silent agent",
    BRANCHES_UNFINISHED: "Overdue",
    PREPARED_TOO_LONG: "Overdue",
    SERVICE_DOWN: "None up",
    SERVICE_SUSPECT: "Suspect",
};

/**
 * Returns the state of one thing in an area, which is that of its worst problem.
 *
 * @param about tells whether a problem is about this thing
 * @param well the word for a thing without problems
 */
export function stateOf({ health }, area, about, well) {
    const worst = health?.problems.find(about);
    if (worst) {
        return { level: levelOf(worst.severity), text: STATES[worst.rule] ?? (worst.severity === "WARNING" ? "Warning" : "Critical") };
    }
    const checked = health?.areas.some((one) => one.area === area) && health.problemCount === health.problems.length;
    return checked ? { level: "ok", text: well } : { level: "off", text: "Not checked" };
}

export const leaderOf = (status) => status?.nodes.find((node) => node.role === "leader");

/** Says how many more failures the group can bear. */
export function bears(status) {
    const more = status?.votersThatMayFail ?? null;
    if (more === null) {
        return "";
    }
    if (status.nodes.length === 1) {
        return "A single node: if it fails, nobody takes over";
    }
    if (more < 0) {
        return "A majority is missing: the group can't decide transactions";
    }
    return more === 0 ? "One more node failure would lose the quorum" : `${count(more, "more node")} can fail without losing the quorum`;
}
