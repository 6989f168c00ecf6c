package io.nemcon.boot.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The properties that the pages show are there. */
class DocumentationIT {

    private static final List<Path> PAGES = List.of(
            Path.of("../../../../README.md"),
            Path.of("../../../../docs/start/spring-boot.md"),
            Path.of("../../../../docs/guides/spring-boot.md"),
            Path.of("../../../../docs/guides/testing.md"));

    @Test
    void eachPropertyOfThePagesIsOneOfTheStarter() throws IOException {
        String known = metadata();

        for (String key : keysOfBlocks()) {
            assertThat(known)
                    .as(key)
                    .contains("\"name\": \"" + key.replaceAll("^nemcon\\.datasource\\..*", "nemcon.datasource") + '"');
        }
    }

    private static List<String> blocks() throws IOException {
        List<String> blocks = new ArrayList<>();
        for (Path page : PAGES) {
            Matcher block =
                    Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(page));
            while (block.find()) {
                blocks.add(block.group(1));
            }
        }
        return blocks;
    }

    private static List<String> keysOfBlocks() throws IOException {
        Properties all = new Properties();
        for (String block : blocks()) {
            all.load(new StringReader(block));
        }
        List<String> keys = Collections.list(all.keys()).stream()
                .map(String::valueOf)
                .filter(key -> !key.equals("spring.application.name"))
                .toList();
        assertThat(keys).hasSizeGreaterThan(5);
        return keys;
    }

    private static String metadata() throws IOException {
        for (var each : Collections.list(
                DocumentationIT.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream in = each.openStream()) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                if (text.contains("\"nemcon\"")) {
                    return text;
                }
            }
        }
        throw new AssertionError("the starter has no metadata of its properties");
    }
}
