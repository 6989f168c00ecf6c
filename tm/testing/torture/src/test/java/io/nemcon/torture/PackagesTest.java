package io.nemcon.torture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Rules for the packages of this module, as {@code io.nemcon.architecture} has them for the product. */
class PackagesTest {

    @Test
    void packagesAreNullMarkedAndFreeOfImportCycles() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.nemcon.torture");

        slices().matching("io.nemcon.torture.(**)").should().beFreeOfCycles().check(classes);
        for (JavaClass one : classes) {
            assertThat(one.getPackage().isAnnotatedWith(NullMarked.class))
                    .as(one.getPackageName())
                    .isTrue();
        }
    }
}
