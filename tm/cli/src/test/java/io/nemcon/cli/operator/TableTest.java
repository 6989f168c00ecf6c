package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TableTest {

    private static final String NAME = "n".repeat(60);
    private static final String REASON = "r".repeat(300);

    private static String printed(boolean terminal) {
        Table table = new Table("WHO", "REASON").limit("WHO", 10);
        table.row(NAME, REASON);
        StringWriter out = new StringWriter();
        table.print(new PrintWriter(out), terminal);
        return out.toString().lines().toList().get(1);
    }

    @Test
    void aTerminalGetsLinesThatFit() {
        assertThat(printed(true))
                .hasSize(Table.WIDTH)
                .startsWith("nnnnnnn...  r")
                .endsWith("r...");
    }

    @Test
    void aPipeGetsEveryCellInFull() {
        assertThat(printed(false)).isEqualTo(NAME + "  " + REASON);
    }
}
