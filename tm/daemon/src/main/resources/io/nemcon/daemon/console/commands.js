/** The commands that do in a terminal what the console's buttons do. ConsoleTest runs each of them. */

const REASON = '--reason "..."';
const PLAIN = /^[\w.:/@%+=,-]+$/;
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?! )\p{Zs}| (?= )/gu;

/** Quotes a name for a shell, which runs nothing of it. Characters that a page would not show become their bytes. */
function quoted(name) {
    if (PLAIN.test(name)) {
        return name;
    }
    if (name.search(INVISIBLE) < 0) {
        return `'${name.replaceAll("'", "'\\''")}'`;
    }
    const bytes = (character) => [...new TextEncoder().encode(character)]
        .map((byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
    return `$'${name.replace(/['\\]/g, "\\$&").replace(INVISIBLE, bytes)}'`;
}

/** The command line takes a leading - for an option, and a leading @ for a file of arguments. */
function about(words, subject, options) {
    const names = [subject].flat();
    const given = names.map((name) => quoted(name.startsWith("@") ? `@${name}` : name)).join(" ");
    return names.some((name) => name.startsWith("-")) ? `${words} ${options} -- ${given}` : `${words} ${given} ${options}`;
}

export const commands = {
    resolve: (tx, verb) => `nemcon tx resolve ${tx} ${verb} ${REASON}`,
    restored: (incident, scope) => `nemcon incident restored ${incident} --${scope} ${REASON}`,
    resume: (incident, { scope, seen, commit, rollback }) => [`nemcon incident resume ${incident}`, scope && `--${scope}`, seen && `--seen ${seen}`,
        commit && `--commit ${commit}`, rollback && `--rollback ${rollback}`, REASON].filter(Boolean).join(" "),
    close: (incident) => `nemcon incident close ${incident} ${REASON}`,
    release: (lock, token) => about("nemcon lock release", lock, `--force --token ${token} ${REASON}`),
    remove: (resource, settled, left) => about("nemcon resource remove", resource, settled ? `--settled --left ${left} ${REASON}` : REASON),
    removeInstance: (service, id, since) => about("nemcon service remove", [service, id], `--since ${since} ${REASON}`),
    transfer: (from, node) => `nemcon transfer-leader --from ${quoted(from)}${node ? ` --to ${quoted(node)}` : ""} ${REASON}`,
    member: (verb, node) => about(`nemcon member ${verb}`, node, REASON),
};
