package io.nemcon.samples;

import io.nemcon.samples.discovery.DiscoveryCommand;
import io.nemcon.samples.election.ElectionSampleCommand;
import io.nemcon.samples.locks.LocksCommand;
import io.nemcon.samples.services.ServicesCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon sample}: samples to run, and then to read. */
@Command(
        name = "sample",
        mixinStandardHelpOptions = true,
        description = "Runs a sample application and explains what happens. You can use its code as a template.",
        synopsisSubcommandLabel = "SAMPLE",
        subcommands = {
            ServicesCommand.class,
            LocksCommand.class,
            DiscoveryCommand.class,
            ElectionSampleCommand.class,
            HelpCommand.class
        })
final class SampleCommand {}
