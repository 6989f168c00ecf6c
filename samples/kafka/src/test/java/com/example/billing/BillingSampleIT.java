package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays the example of README.md. */
@Timeout(180)
class BillingSampleIT {
    @Test
    void eachOrderHasOneRowAndOneRecord() throws Exception {
        assertThat(Files.readString(Path.of("README.md"))).contains(String.join("\n", TryBilling.run()) + "\n");
    }
}
