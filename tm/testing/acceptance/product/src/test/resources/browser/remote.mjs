// A browser that does what a test tells it, a line of JSON each, and answers with a line: {"did": ...} or {"failed": "..."}.
// node remote.mjs PATH_OF_CHROMIUM
import { createInterface } from "node:readline";
import { createRequire } from "node:module";
import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";

const PATIENCE_MS = 60_000; // nodes start on a machine that does much else
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

// Without these it looks for the hosts of its maker.
const QUIET = ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"];

const browser = await chromium.launch({ executablePath: process.argv[2], args: QUIET });
const context = await browser.newContext({
    viewport: { width: 1280, height: 800 }, locale: "en-GB", reducedMotion: "reduce",
    ignoreHTTPSErrors: true, // the nodes of a test have their own CA
});
context.setDefaultTimeout(PATIENCE_MS);
const page = await context.newPage();

/** What must never happen, whatever a page shows: scripts that fail or are refused, dialogs, other hosts. */
let complaints = [];
page.on("pageerror", (error) => complaints.push(`error: ${error.stack}`));
page.on("dialog", (dialog) => {
    complaints.push(`a dialog: ${dialog.message()}`);
    dialog.dismiss();
});
page.on("console", (message) => {
    const ofNetwork = message.text().startsWith("Failed to load resource"); // nodes are killed, and pages tell it
    if (message.type() === "error" && !ofNetwork) {
        complaints.push(`console: ${message.text()}`);
    }
});
page.on("request", (request) => {
    if (!["127.0.0.1", "localhost"].includes(new URL(request.url()).hostname)) {
        complaints.push(`a request to ${request.url()}`);
    }
});

const field = (label) => page.locator("input:visible, select:visible").and(page.getByLabel(label)).first();

const does = {
    /** The page that is left may have begun to reload itself, because its session has ended. */
    open: async ({ url }) => void await page.goto(url).catch((failed) => {
        if (!/interrupted by another navigation|ERR_ABORTED/.test(failed.message)) {
            throw failed;
        }
        return page.goto(url);
    }),
    /** Has this many more tabs open. They are told that nobody sees them, for a browser that is driven takes all for seen. */
    tabs: async ({ url, number }) => {
        await Promise.all(context.pages().filter((tab) => tab !== page).map((tab) => tab.close()));
        await Promise.all(Array.from({ length: number }, async () => {
            const tab = await context.newPage();
            await tab.addInitScript(() => Object.defineProperty(document, "hidden", { value: true }));
            await tab.goto(url);
            await tab.locator("h1").waitFor();
        }));
    },
    /** Answers questions to the API in the node's place; without a body the node answers again. */
    answer: async ({ path, body }) => {
        const asked = `**/api/v1/${path}*`;
        await page.unroute(asked);
        if (body) {
            await page.route(asked, (route) => route.fulfill({ contentType: "application/json", body }));
        }
    },
    /** Cuts the requests to a path of the API, or only their answers; with neither, they pass again. */
    cut: async ({ path, what }) => {
        const asked = `**/api/v1/${path}`;
        await page.unroute(asked);
        if (what) {
            await page.route(asked, async (route) => {
                await (what === "answers" && route.fetch());
                await route.abort();
            });
        }
    },
    /** Asks the API with the browser's login, and returns the values of a field in the answer, wherever they are. */
    ask: async ({ method, path, field: name, base = page.url() }) => {
        const answer = await page.request.fetch(new URL(`api/v1/${path}`, base).href, { method });
        const values = [];
        JSON.parse(await answer.text(), (key, value) => (key === name && values.push(String(value)), value));
        return values;
    },
    back: async () => void await page.goBack(),
    reload: async () => void await page.reload(),
    title: async () => page.title(),
    /** Returns the distance of an element from the top of the window. */
    top: async ({ selector }) => Math.round((await page.locator(selector).first().boundingBox()).y),
    /** Returns whether the element that has the focus can be seen, and nothing covers it. */
    focusIsVisible: async () => page.evaluate(() => {
        const { left, top, height } = document.activeElement.getBoundingClientRect();
        return document.activeElement !== document.body && document.activeElement.contains(document.elementFromPoint(left + 2, top + height / 2));
    }),
    /** Returns the texts that are shown in full: neither hidden, nor cut off at the edge of their element. */
    wholeTexts: async ({ selector }) => page.locator(selector).evaluateAll((all) =>
        all.filter((one) => one.checkVisibility() && one.scrollWidth <= one.clientWidth).map((one) => one.textContent)),
    see: async ({ text }) => void await page.locator("body", { hasText: text }).waitFor(),
    miss: async ({ text }) => void await page.getByText(text).first().waitFor({ state: "hidden" }),
    click: async ({ role, name }) => void await page.getByRole(role, { name, exact: false }).first().click(),
    fill: async ({ label, text }) => void await field(label).fill(text),
    choose: async ({ label, text }) => void await field(label).selectOption({ label: text }),
    press: async ({ keys }) => {
        for (const key of keys.split(" ")) {
            await page.keyboard.press(key);
        }
    },
    focused: async () => page.evaluate(() => document.activeElement.innerText || document.activeElement.name || document.activeElement.tagName),
    count: async ({ selector }) => page.locator(selector).count(),
    /** Scrolls down a list that grows meanwhile, until this text is drawn. */
    find: async ({ text }) => {
        for (const end = Date.now() + PATIENCE_MS; await page.getByText(text).count() === 0;) {
            if (Date.now() > end) {
                throw new Error(`it does not come, however far one scrolls: ${text}`);
            }
            await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
            await page.waitForTimeout(50);
        }
    },
    size: async ({ width, height, scheme }) => {
        await page.setViewportSize({ width, height });
        await page.emulateMedia({ colorScheme: scheme });
    },
    /** Returns by how many pixels the page, a table or a dialog can be scrolled sideways. */
    overflow: async () => page.evaluate(() => Math.max(...[document.documentElement, ...document.querySelectorAll(".scroll, nav, dialog")]
        .map((part) => part.scrollWidth - part.clientWidth))),
    /** Returns the words in tables that begin on one line and end on another. */
    brokenWords: async () => page.evaluate(() => [...document.querySelectorAll("table, table *")]
        .flatMap((part) => [...part.childNodes].filter((child) => child.nodeType === Node.TEXT_NODE))
        .flatMap((text) => [...text.data.matchAll(/[\w.:]+/g)].filter(({ 0: word, index }) => {
            const range = new Range();
            range.setStart(text, index);
            range.setEnd(text, index + word.length);
            return new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
        }).map(([word]) => word))),
    texts: async ({ selector }) => page.locator(selector).allTextContents(),
    picture: async ({ file }) => void await page.screenshot({ path: file }),
    /** Returns what keeps people with a screen reader, a keyboard or weak eyes from using the page. */
    barriers: async () => {
        await page.evaluate(AXE);
        const { violations } = await page.evaluate(() => window.axe.run());
        return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
    },
    complaints: async () => {
        const all = complaints;
        complaints = [];
        return all;
    },
};

console.log(JSON.stringify({ did: "ready" }));
for await (const line of createInterface({ input: process.stdin })) {
    const order = JSON.parse(line);
    try {
        console.log(JSON.stringify({ did: await does[order.do](order) ?? null }));
    } catch (failed) {
        const text = await page.locator("body").innerText().catch(() => "nothing");
        console.log(JSON.stringify({ failed: `${line}: ${failed.message}\nThe page ${page.url()} says:\n${text}` }));
    }
}
await browser.close();
