package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

/** Spring AOT generates the bean definitions of an application at build time. */
class AheadOfTimeTest {

    @ImportAutoConfiguration({NemconAutoConfiguration.class, ServicesAutoConfiguration.class})
    static class Shop {}

    @Test
    void codeIsGeneratedForNamedDatabasesAndCalledServices() throws IOException {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of(
                            "nemcon.datasource.stock.url=jdbc:h2:mem:not_opened", "nemcon.services.called=billing")
                    .applyTo(context);
            context.register(Shop.class);
            DefaultGenerationContext generation =
                    new DefaultGenerationContext(new ClassNameGenerator(ClassName.get("shop", "Shop")), files);

            new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
            generation.writeGeneratedContent();
        }

        assertThat(files.getGeneratedFileContent(Kind.SOURCE, "shop/Shop__BeanFactoryRegistrations.java"))
                .contains("\"stock\"", "RestClientCustomizer");
    }
}
