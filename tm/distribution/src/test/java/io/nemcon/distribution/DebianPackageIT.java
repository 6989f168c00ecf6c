package io.nemcon.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the Debian package into a folder, runs it as its systemd unit does, and removes it. Changes nothing else on
 * the machine.
 */
@Tag("release")
class DebianPackageIT {

    @TempDir
    private Path folder;

    @Test
    void itIsInstalledRunsAsItsUnitSaysAndIsRemoved() throws Exception {
        Path archive = Installation.archive();
        archive = Files.copy(archive, folder.resolve(archive.getFileName()));
        Installation here = new Installation(folder);
        here.output(Path.of("deb").toAbsolutePath().toString(), archive.toString());
        assertThat(here.output("sh", "-c", "dpkg-deb --contents nemcon_*_all.deb | grep ^d | cut -c1-10 | sort -u"))
                .as("the modes of all folders, the root folder too")
                .isEqualToIgnoringWhitespace("drwxr-xr-x");
        Path root = folder.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createDirectories(root.resolve("var/lib/dpkg/info"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));

        here.output("sh", "-c", dpkg("--install nemcon_*_all.deb"));
        assertThat(Files.readString(root.resolve("etc/passwd"))).contains("nemcon:");
        assertThat(Files.readString(root.resolve("etc/nemcon/node.properties")))
                .contains("\ndata.folder=/var/lib/nemcon\n");

        assertThat(Files.getAttribute(root.resolve("var/lib/nemcon"), "unix:uid"))
                .as("the node's user may make a data folder there")
                .isEqualTo(Files.readAllLines(root.resolve("etc/passwd")).stream()
                        .filter(line -> line.startsWith("nemcon:"))
                        .map(line -> Integer.valueOf(line.split(":")[2]))
                        .findFirst()
                        .orElseThrow());

        assertThat(root.resolve("usr/share/man/man1/nemcon-tx-list.1.gz")).exists();
        assertThat(root.resolve("usr/share/bash-completion/completions/nemcon"))
                .content()
                .contains("_complete_nemcon");

        Path changed = Files.writeString(root.resolve("etc/nemcon/agent.properties"), "agent.name=mine\n");
        here.output("sh", "-c", dpkg("--force-confold --install nemcon_*_all.deb")); // as an upgrade does
        assertThat(changed).hasContent("agent.name=mine\n");

        String address = FreePorts.address();
        here.servesAndStops(
                List.of((unitsCommand(root) + " --set node.listen=" + address + " --set data.folder="
                                + folder.resolve("data"))
                        .split(" ")),
                List.of(root.resolve("usr/bin/nemcon").toString(), "status", "--nodes", address));

        here.output("sh", "-c", dpkg("--purge nemcon"));
        assertThat(root.resolve("usr/share/nemcon")).doesNotExist();
        assertThat(root.resolve("etc/nemcon")).doesNotExist();
    }

    /**
     * Returns a dpkg command for the folder. The package's scripts run outside of the folder and heed DPKG_ROOT.
     * Dependencies are ignored: they are installed on this machine, and not in the folder.
     */
    private static String dpkg(String what) {
        return "dpkg --root=\"$PWD/root\" --force-script-chrootless --force-depends --log=\"$PWD/dpkg.log\" " + what;
    }

    private static String unitsCommand(Path root) throws Exception {
        return Files.readAllLines(root.resolve("usr/lib/systemd/system/nemcon-node.service")).stream()
                .filter(line -> line.startsWith("ExecStart="))
                .findFirst()
                .orElseThrow()
                .replace("ExecStart=", "")
                .replaceAll("(^| )/", "$1" + root + "/");
    }
}
