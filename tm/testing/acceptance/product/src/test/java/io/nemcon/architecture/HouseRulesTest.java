package io.nemcon.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Checks rules that all classes of the project keep. */
@AnalyzeClasses(packages = "io.nemcon", importOptions = WithoutTests.class)
class HouseRulesTest {

    /** What protoc writes at each build. */
    private static final String GENERATED = "io.nemcon.wire.proto";

    @ArchTest
    static final ArchRule nothingIsReadByJavaDeserialization = noClasses()
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.io.ObjectInputStream")
            .because("whoever can send it bytes can run code in it");

    @ArchTest
    static final ArchRule librariesDoNotPrint = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.nemcon.demo..",
                    "io.nemcon.harness..",
                    "io.nemcon.fixtures..",
                    "io.nemcon.cli..",
                    "io.nemcon.daemon..")
            .should(ACCESS_STANDARD_STREAMS)
            .because("standard output belongs to the application, and what happened belongs in its log");

    @ArchTest
    static final ArchRule everyPackageIsExplainedAndNullMarked = classes()
            .that()
            .resideOutsideOfPackage(GENERATED)
            .should(liveInAPackageWithNullMarkedPackageInfo())
            .because("nullness is checked only where it is declared, and a reader starts at package-info.java");

    /** The threads of these packages may be inside a JDBC driver, or run an application's code. */
    @ArchTest
    static final ArchRule noThreadThatMayBeInsideADriverIsInterrupted = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.nemcon.agent..",
                    "io.nemcon.client..",
                    "io.nemcon.jms..",
                    "io.nemcon.node.host..",
                    "io.nemcon.spring..",
                    "io.nemcon.xa..")
            .and()
            .doNotHaveFullyQualifiedName("io.nemcon.node.host.HostThread")
            .and()
            .doNotHaveFullyQualifiedName("io.nemcon.agent.outbox.TargetCalls") // only if the target allows it
            .and()
            .doNotHaveFullyQualifiedName("io.nemcon.xa.PoolHousekeeping$HandedOver") // calls cancel(false)
            .should()
            .accessTargetWhere(describe("it may interrupt another thread", HouseRulesTest::interruptsAnotherThread))
            .because("an interrupt closes the files of an embedded database; Host.Worker.interrupt() is safe");

    private static boolean interruptsAnotherThread(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        return switch (access.getName()) {
            case "interrupt" -> owner.isAssignableTo(Thread.class) && !isOnCurrentThread(access);
            case "shutdownNow", "invokeAll", "invokeAny" -> owner.isAssignableTo(ExecutorService.class);
            case "cancel" -> owner.isAssignableTo(Future.class) && !owner.isAssignableTo(CompletableFuture.class);
            default -> false;
        };
    }

    /** Recognizes {@code Thread.currentThread().interrupt()} by the two calls in one line. */
    private static boolean isOnCurrentThread(JavaAccess<?> interrupt) {
        return interrupt.getOrigin().getMethodCallsFromSelf().stream()
                .anyMatch(call ->
                        call.getName().equals("currentThread") && call.getLineNumber() == interrupt.getLineNumber());
    }

    private static ArchCondition<JavaClass> liveInAPackageWithNullMarkedPackageInfo() {
        return new ArchCondition<>("live in a package whose package-info.java says @NullMarked") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                boolean holds = type.getPackage().isAnnotatedWith(NullMarked.class);
                events.add(new SimpleConditionEvent(
                        type, holds, type.getName() + " lives in " + type.getPackageName() + ", which is not marked"));
            }
        };
    }
}
