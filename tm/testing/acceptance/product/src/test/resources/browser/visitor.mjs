// A browser that has the consoles of several nodes open in turn, as a person has who looks now and then.

/** Without these it looks for the hosts of its maker. */
const QUIET = ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"];

const PAGES = ["now", "incidents", "transactions", "locks", "databases", "services", "cluster", "audit", "zookeeper"];
const EVERY_MS = 3_000;
const PATIENCE_MS = 15_000;

export class Visitor {
    /** @param consoles addresses of the nodes' consoles */
    static async start(chromium, executablePath, consoles) {
        const browser = await chromium.launch({ executablePath, args: QUIET });
        const visitor = new Visitor();
        Object.assign(visitor, { browser, consoles, visits: 0, away: 0, reloads: 0, troubles: {}, complaints: [] });
        await visitor.openTab();
        visitor.ended = visitor.visit();
        return visitor;
    }

    async openTab() {
        await this.page?.close();
        const page = this.page = await this.browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
        page.setDefaultTimeout(PATIENCE_MS);
        page.on("pageerror", (error) => this.complain(`a script fails: ${error.stack}`));
        page.on("dialog", (dialog) => {
            this.complain(`a dialog: ${dialog.message()}`);
            dialog.dismiss();
        });
        page.on("console", (message) => {
            const ofNetwork = message.text().startsWith("Failed to load resource"); // nodes are killed, and pages tell it
            if (message.type() === "error" && !ofNetwork) {
                this.complain(`an error of ${page.url()}: ${message.text()}`);
            }
        });
    }

    complain(text) {
        this.complaints.push(`${new Date().toISOString()} ${text}`);
    }

    /** Goes through all pages of one console, then on to the next one. */
    async visit() {
        for (let turn = 0; !this.over; turn++) {
            const console = this.consoles[Math.floor(turn / PAGES.length) % this.consoles.length];
            const name = PAGES[turn % PAGES.length];
            try {
                if (turn % PAGES.length === 0) {
                    await this.page.goto(`${console}/`);
                }
                await this.see(name);
                this.visits++;
            } catch (failed) {
                if (this.over) {
                    return;
                }
                if (await lives(console)) {
                    await this.again(console, name);
                } else {
                    this.away++;
                }
                turn += PAGES.length - 1 - turn % PAGES.length; // on to the next node
                await this.openTab();
            }
            await new Promise((done) => setTimeout(done, EVERY_MS));
        }
    }

    /**
     * Loads a page once more. A browser asks only once for each module, so a page stays empty if its node died meanwhile.
     */
    async again(console, name) {
        try {
            await this.openTab();
            await this.page.goto(`${console}/`);
            await this.see(name);
            this.reloads++;
        } catch (failed) {
            if (!this.over && (await lives(console))) {
                this.complain(`page ${name} of ${console} does not answer: ${failed.message}`);
            }
        }
    }

    /** Opens a page of the console, and waits until it is drawn. */
    async see(name) {
        await this.page.evaluate((hash) => void (location.hash = hash), `#/${name}`);
        await this.page.locator(`nav a[aria-current=page][href='#/${name}']`).waitFor();
        await this.page.locator("h1").waitFor();
        for (const trouble of await this.page.locator(".trouble b").allInnerTexts()) {
            this.troubles[trouble] = (this.troubles[trouble] ?? 0) + 1;
        }
    }

    /** Ends the round, and returns a text of a console's page that fits the pattern. */
    async read(console, name, pattern) {
        this.over = true;
        await this.ended;
        await this.page.goto("about:blank");
        await this.page.goto(`${console}/#/${name}`);
        const text = this.page.getByText(pattern).first();
        await text.waitFor();
        return pattern.exec(await text.innerText());
    }

    async close() {
        this.over = true;
        await this.browser.close();
    }
}

async function lives(console) {
    try {
        return (await fetch(`${console}/livez`, { signal: AbortSignal.timeout(2_000) })).ok;
    } catch {
        return false;
    }
}
