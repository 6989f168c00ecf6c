// Debian's prometheus, which reads the metrics of some nodes each second and watches the alerts of the manual.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const PATIENCE_MS = 60_000;

export class Prometheus {
    /**
     * @param port of 127.0.0.1
     * @param nodes host and port of each
     */
    static async start(folder, port, nodes, alerts) {
        const config = join(folder, "prometheus.yml");
        writeFileSync(config, JSON.stringify({ // which is YAML too
            global: { scrape_interval: "1s", scrape_timeout: "1s", evaluation_interval: "5s" },
            rule_files: [alerts],
            scrape_configs: [{ job_name: "nemcon", static_configs: [{ targets: nodes }] }],
        }));
        const server = new Prometheus();
        server.url = `http://127.0.0.1:${port}`;
        server.process = spawn("prometheus", [`--config.file=${config}`, `--storage.tsdb.path=${join(folder, "metrics")}`,
            `--web.listen-address=127.0.0.1:${port}`, "--log.level=error"], { stdio: ["ignore", "inherit", "inherit"] });
        for (const end = Date.now() + PATIENCE_MS; ; await new Promise((done) => setTimeout(done, 200))) {
            if (await fetch(`${server.url}/-/ready`).then((answer) => answer.ok, () => false)) {
                return server;
            }
            if (server.process.exitCode !== null || Date.now() > end) {
                throw new Error("prometheus does not start");
            }
        }
    }

    async query(query) {
        const answer = await fetch(`${this.url}/api/v1/query?${new URLSearchParams({ query })}`);
        const { data, error } = await answer.json();
        if (error) {
            throw new Error(`${query}: ${error}`);
        }
        return data.result;
    }

    /** The value of a query that has one. */
    async value(query) {
        const [one] = await this.query(query);
        return one ? Number(one.value[1]) : NaN;
    }

    /** Adds up a counter over all nodes and their restarts, after each of which it begins at 0. */
    async counted(series, during) {
        let sum = 0;
        for (const { values } of await this.query(`${series}[${during}]`)) {
            let last = 0;
            for (const [, text] of values) {
                const value = Number(text);
                sum += value >= last ? value - last : value;
                last = value;
            }
        }
        return sum;
    }

    /** Ends it, and waits until it writes nothing more. */
    async close() {
        if (this.process.exitCode === null) {
            this.process.kill();
            await once(this.process, "exit");
        }
    }
}
