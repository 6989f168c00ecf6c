package io.nemcon.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks what the libraries export: the API to everybody, and other packages only to our own modules that use them. */
@AnalyzeClasses(packages = "io.nemcon", importOptions = WithoutTests.class)
class ExportsTest {

    /** The public types of the last release, which stay where they are. */
    private static final Path RELEASED = Path.of("../../../../tm/distribution/src/test/api/dbe6365.jar");

    private static final ModuleDescriptors DESCRIPTORS = ModuleDescriptors.read();

    @ArchTest
    static final ArchRule whatAModuleUsesOfAnotherIsExportedToIt = classes()
            .should(useOnlyWhatTheirModuleSees())
            .because("an application on the module path would fail with an IllegalAccessError");

    private static ArchCondition<JavaClass> useOnlyWhatTheirModuleSees() {
        return new ArchCondition<>("use only packages that are exported to their module") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String module = DESCRIPTORS.moduleOf(type.getPackageName());
                if (module == null) {
                    return;
                }
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    String used =
                            dependency.getTargetClass().getBaseComponentType().getPackageName();
                    String other = DESCRIPTORS.moduleOf(used);
                    if (other != null && !other.equals(module) && !DESCRIPTORS.isExported(used, module)) {
                        events.add(SimpleConditionEvent.violated(
                                type,
                                "the descriptor of " + other + " (src/main/module/module-info.java) needs 'exports "
                                        + used + " to " + module + "': " + dependency.getDescription()));
                    }
                }
            }
        };
    }

    @Test
    void aNewTypeIsApiOrHidden() throws Exception {
        List<String> released;
        try (ZipFile jar = new ZipFile(RELEASED.toFile())) {
            released = jar.stream()
                    .map(entry -> entry.getName().replace(".class", "").replace('/', '.'))
                    .toList();
        }
        List<String> shown = new ArrayList<>();
        List<Library> libraries = Library.all();
        assertThat(libraries).isNotEmpty();
        for (Library library : libraries) {
            for (String type : library.publicTypes()) {
                boolean seen = DESCRIPTORS.isExportedToAll(type.substring(0, type.lastIndexOf('.')));
                if (seen && !library.api().contains(type) && !released.contains(type)) {
                    shown.add(type);
                }
            }
        }

        assertThat(shown)
                .as("public types that every application sees. Make them package-private, or move them into a package"
                        + " named 'internal'. If applications are to use them, add them to <api> in the library's POM")
                .isEmpty();
    }
}
