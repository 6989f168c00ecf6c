/** The login, where the group has a password, and the logout. */
import { h, patch } from "./dom.js";
import { get, post, remove, startOver } from "./api.js";
import { icon } from "./parts.js";

/** Who has logged in last in this browser. The tabs share their session, so all start over when this changes. */
const PERSON = "nemcon.person";

/** Set from a logout until the node has ended the session, because no script can delete its cookie. */
const LEAVING = "nemcon.leaving";

/** Who has used this tab last. */
const VISITOR = "nemcon.visitor";

const RETRY_MS = 2_000;

/** Returns the session. Shows the login in place of everything else until there is one. */
export async function enter(root) {
    addEventListener("storage", ({ key }) => [PERSON, LEAVING].includes(key) && startOver());
    await finishLogout(root);
    let session = await get("session").catch(() => ({})); // the page then says that the node does not answer
    if (session.loginNeeded && !session.person) {
        session = await login(root);
        localStorage.setItem(PERSON, `${session.person} ${Date.now()}`);
    }
    if (session.person) {
        if ((sessionStorage.getItem(VISITOR) ?? session.person) !== session.person) {
            history.replaceState(null, "", "#/now"); // the address names what the previous user has looked at
        }
        sessionStorage.setItem(VISITOR, session.person);
    }
    return session;
}

export async function logout(root) {
    localStorage.setItem(LEAVING, "yes");
    await finishLogout(root);
    startOver();
}

async function finishLogout(root) {
    const say = (...content) => patch(root, h("main", { class: "login" }, h("h1", {}, "Logging out"), content));
    while (localStorage.getItem(LEAVING)) {
        document.title = "Nemcon";
        if (!root.querySelector(".login")) {
            say();
        }
        try {
            await remove("session");
            localStorage.removeItem(LEAVING);
        } catch (problem) {
            say(alert(`${problem.message}, so your session has not ended yet. This browser keeps trying, and shows nothing of`
                + " the console until then."));
            await new Promise((done) => setTimeout(done, RETRY_MS));
        }
    }
}

const alert = (text) => h("p", { class: "outcome bad", role: "alert" }, icon("bad"), h("span", {}, text));

function login(root) {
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
                failed && alert(failed),
                h("div", { class: "buttons" }, h("button", { type: "submit", class: "main" }, "Log in")))));
        draw();
        root.querySelector("input").focus();
    });
}
