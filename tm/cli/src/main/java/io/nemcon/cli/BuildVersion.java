package io.nemcon.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/**
 * Provides the text of {@code --version} from the resources that the build wrote beside this class. The commit follows
 * the version after a plus sign, unless the build had no Git repository.
 */
public final class BuildVersion implements IVersionProvider {

    private static final int COMMIT_LENGTH = 10;

    @Override
    public String[] getVersion() throws IOException {
        Properties build = new Properties();
        try (InputStream in = BuildVersion.class.getResourceAsStream("version.properties")) {
            if (in == null) {
                throw new IOException("version.properties is missing from the package of "
                        + BuildVersion.class.getName()
                        + ": this build is incomplete");
            }
            build.load(in);
        }
        try (InputStream in = BuildVersion.class.getResourceAsStream("commit.properties")) {
            if (in != null) {
                build.load(in);
            }
        }
        return new String[] {
            "nemcon " + versionOf(build),
            "Java " + System.getProperty("java.version") + " (" + System.getProperty("java.vm.name") + ")"
        };
    }

    static String versionOf(Properties build) {
        String commit = build.getProperty("commit", "");
        String version = build.getProperty("version", "");
        return commit.length() < COMMIT_LENGTH ? version : version + "+" + commit.substring(0, COMMIT_LENGTH);
    }
}
