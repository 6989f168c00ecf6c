package io.nemcon.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * The arrows between modules and packages.
 *
 * <pre>
 * core &lt;- node &lt;-+- client &lt;- agent &lt;- xa &lt;-+- daemon &lt;- cli &lt;- harness &lt;- demo, torture, benchmarks
 * core &lt;- wire &lt;-+- server &lt;- admin, protocols &lt;-+
 * </pre>
 *
 * <p>{@link TestEquipmentIT} holds the last two, which are no libraries.
 */
@AnalyzeClasses(packages = "io.nemcon", importOptions = WithoutTests.class)
class ModulesTest {

    @ArchTest
    static final ArchRule packagesImportEachOtherInNoCircle = slices().matching("io.nemcon.(**)")
            .should()
            .beFreeOfCycles()
            .because("packages in a circle can only be understood, tested and changed all at once");

    @ArchTest
    static final ArchRule modulesImportAlongTheArrowsOnly = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("core")
            .definedBy("io.nemcon.core..")
            .layer("node")
            .definedBy("io.nemcon.node..")
            .layer("wire")
            .definedBy("io.nemcon.wire..")
            .layer("client")
            .definedBy("io.nemcon.client..")
            .layer("server")
            .definedBy("io.nemcon.server..")
            .layer("protocols")
            .definedBy("io.nemcon.protocols..")
            .layer("agent")
            .definedBy("io.nemcon.agent", "io.nemcon.agent.internal..", "io.nemcon.agent.outbox")
            .layer("xa")
            .definedBy("io.nemcon.xa..", "io.nemcon.jms..")
            .layer("cli")
            .definedBy("io.nemcon.admin..", "io.nemcon.daemon..", "io.nemcon.cli..")
            .layer("demo")
            .definedBy("io.nemcon.demo..", "io.nemcon.harness..")
            .layer("fixtures")
            .definedBy("io.nemcon.fixtures..")
            .whereLayer("fixtures")
            .mayNotAccessAnyLayer()
            .whereLayer("fixtures")
            .mayOnlyBeAccessedByLayers("demo")
            .whereLayer("core")
            .mayNotAccessAnyLayer()
            .whereLayer("node")
            .mayOnlyAccessLayers("core")
            .whereLayer("wire")
            .mayOnlyAccessLayers("core")
            .whereLayer("client")
            .mayOnlyAccessLayers("core", "node", "wire")
            .whereLayer("server")
            .mayOnlyAccessLayers("core", "node", "wire")
            .whereLayer("protocols")
            .mayOnlyAccessLayers("core", "node", "wire", "server")
            .whereLayer("agent")
            .mayOnlyAccessLayers("core", "node", "wire", "client")
            .whereLayer("xa")
            .mayOnlyAccessLayers("core", "node", "wire", "client", "agent")
            .whereLayer("demo")
            .mayNotBeAccessedByAnyLayer()
            .ensureAllClassesAreContainedInArchitecture()
            .because("an application links no server, a server no client, and the core can be tested without either");

    @ArchTest
    static final ArchRule triggersForH2NeedNoOtherJar = classes()
            .that()
            .resideInAPackage("io.nemcon.xa.h2.undo")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.nemcon.xa.h2.undo", "java..", "org.h2..", "org.jspecify..")
            .because("an H2 server has only the adapters' jar on its class path");
}
