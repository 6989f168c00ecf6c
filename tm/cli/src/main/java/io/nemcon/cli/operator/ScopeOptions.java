package io.nemcon.cli.operator;

import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import picocli.CommandLine.Option;

/** The options that say what was restored. They exclude each other. */
final class ScopeOptions {

    @Option(
            names = "--only-this-database",
            description = "No other database has lost transactions, or is going to be restored. Agents commit the"
                    + " held branches, which can't be undone.")
    private boolean onlyThis;

    @Option(
            names = "--several-databases",
            description =
                    "Other databases were restored too. The branches stay held until you decide each transaction.")
    private boolean several;

    RestoreScope chosen() {
        return onlyThis && !several ? RestoreScope.ONLY_THIS_DATABASE : RestoreScope.SEVERAL_DATABASES;
    }
}
