/** The login, where the group has a password. */
import { h, patch } from "./dom.js";
import { post } from "./api.js";
import { icon } from "./parts.js";

/** Shows the login in place of everything else, until somebody has logged in. Returns the session. */
export function login(root) {
    return new Promise((done) => {
        let failed = null;
        const submit = async (event) => {
            event.preventDefault();
            const { person, password } = event.target.elements;
            try {
                done(await post("session", { person: person.value.trim(), password: password.value }));
            } catch (problem) {
                failed = problem.message;
                draw();
                password.select();
            }
        };
        const draw = () => patch(root, h("main", { class: "login" }, h("h1", {}, "Nemcon"),
            h("form", { onsubmit: submit },
                h("label", {}, h("span", {}, "Your name, recorded with your changes"),
                    h("input", { name: "person", required: true, maxlength: 100, autocomplete: "username", autofocus: true })),
                h("label", {}, h("span", {}, "Password, or the secret of your credential"),
                    h("input", { name: "password", type: "password", required: true, autocomplete: "current-password" })),
                failed && h("p", { class: "outcome bad", role: "alert" }, icon("bad"), h("span", {}, failed)),
                h("div", { class: "buttons" }, h("button", { type: "submit", class: "main" }, "Log in")))));
        draw();
        root.querySelector("input").focus();
    });
}
