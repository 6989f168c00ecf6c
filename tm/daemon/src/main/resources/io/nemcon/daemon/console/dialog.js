/** Dialogs: they keep the focus until they are closed, and give it back then. */
import { h, patch } from "./dom.js";
import { post } from "./api.js";
import { button, command, icon } from "./parts.js";

const REASON_MAX = 500;
const ANSWER_LOST = 504;
const WHO_MAX = 100;
const WHO = "nemcon.who";

/** Opens a dialog. `view` returns its content, and is called again by the function that it is given. */
export function open(title, view) {
    const dialog = document.createElement("dialog");
    dialog.setAttribute("aria-labelledby", "dialog-title");
    const close = () => dialog.close();
    const draw = () => patch(dialog, h("h2", { id: "dialog-title" }, title), view(draw, close));
    dialog.addEventListener("close", () => dialog.remove());
    document.body.append(dialog);
    draw();
    dialog.showModal();
    return close;
}

/**
 * A change that a person may make.
 *
 * @typedef {object} Change
 * @property {string} title
 * @property {string} verb of the button that does it
 * @property {*} effect what it brings about
 * @property {string} path of the API
 * @property {object|(answers) => object} body of the request, without reason and person. It names the state that was shown
 * @property {(answers) => {name: string, label: string, options: string[][]}[]} [questions] that have to be answered first
 * @property {(answer) => string} [foresee] says more of the group's answer to a dry run
 * @property {(option: boolean, answers) => string} command that does the same in a terminal
 * @property {boolean} [final] whether it can't be taken back
 * @property {{name: string, label: string}} [option]
 * @property {string} done what is said afterwards
 */

/**
 * Lets a person make a change: first a dry run shows what would happen, then it takes a reason.
 *
 * @param {Change} change
 * @param {string|null} person who has logged in
 * @param {(said: string) => void} done
 */
export function decide(change, person, done) {
    let rehearsed = null;
    let failed = null;
    let busy = false;
    let option = false;
    let asked = 0;
    const answers = {};
    const questions = () => change.questions?.(answers) ?? [];

    const body = (dryRun, why, who) => ({
        ...(typeof change.body === "function" ? change.body(answers) : change.body),
        ...(change.option && { [change.option.name]: option }),
        ...(person ? {} : { who }),
        why,
        dryRun,
    });

    const dryRun = async () => {
        if (questions().some((question) => !answers[question.name])) {
            return { level: "off", text: "waits for your answers" };
        }
        try {
            const answer = await post(change.path, body(true, "dry run", "dry run"));
            return answer.refusal
                ? { level: "bad", text: `Would be refused: ${answer.refusal}` }
                : { level: "ok", text: change.foresee?.(answer) || "Would be accepted." };
        } catch (problem) {
            return { level: "bad", text: problem.message };
        }
    };

    const rehearse = async (draw) => {
        const number = ++asked;
        rehearsed = null;
        draw();
        const result = await dryRun();
        if (number === asked) {
            rehearsed = result;
            draw();
        }
    };

    const ask = ({ name, label, options }, draw) => h("fieldset", { key: name }, h("legend", {}, label),
        options.map(([value, text]) => h("label", { class: "option" }, h("input", {
            type: "radio",
            checked: answers[name] === value,
            name,
            onchange: () => {
                answers[name] = value;
                rehearse(draw);
            },
        }), text)));

    const submit = async (event, draw, close) => {
        event.preventDefault();
        const { why, who } = event.target.elements;
        busy = true;
        failed = null;
        draw();
        try {
            if (who) {
                localStorage.setItem(WHO, who.value.trim());
            }
            const answer = await post(change.path, body(false, why.value.trim(), who?.value.trim()));
            if (answer.refusal) {
                throw new Error(answer.refusal);
            }
            close();
            done(change.done);
        } catch (problem) {
            failed = problem.lost || problem.status === ANSWER_LOST
                ? `${problem.message}. The change may have been made anyway. If you try again, it is not made twice.`
                : problem.message;
            busy = false;
            draw();
        }
    };

    const view = (draw, close) => h("form", { onsubmit: (event) => submit(event, draw, close) },
        h("p", {}, change.effect, change.final && h("strong", {}, " This is final.")),
        h("div", {}, questions().map((question) => ask(question, draw))),
        change.option && h("label", { class: "option" }, h("input", {
            type: "checkbox",
            onchange: (event) => {
                option = event.target.checked;
                rehearse(draw);
            },
        }), change.option.label),
        h("p", { class: `outcome ${rehearsed?.level ?? "off"}`, role: "status" },
            icon(rehearsed?.level ?? "off"), h("span", {}, h("b", {}, "Dry run: "), rehearsed?.text ?? "asking the group"),
            rehearsed?.level === "bad" && button("Try again", () => rehearse(draw), "quiet")),
        h("label", {}, h("span", {}, "Reason, recorded in the audit log"),
            h("input", { name: "why", required: true, maxlength: REASON_MAX, autocomplete: "off", autofocus: true })),
        !person && h("label", {}, h("span", {}, "Your name, recorded in the audit log"),
            h("input", { name: "who", required: true, maxlength: WHO_MAX, value: localStorage.getItem(WHO) ?? "" })),
        failed && h("p", { class: "outcome bad", role: "alert" }, icon("bad"), h("span", {}, failed)),
        h("details", {}, h("summary", {}, "In a terminal"), command(change.command(option, answers))),
        h("div", { class: "buttons" },
            button("Cancel", close),
            h("button", { type: "submit", class: "main", disabled: busy || rehearsed?.level !== "ok" },
                busy ? "Asking the group" : change.verb)));

    let redraw;
    open(change.title, (draw, close) => {
        redraw = draw;
        return view(draw, close);
    });
    rehearse(redraw);
}
