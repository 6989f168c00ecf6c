package io.nemcon.cli.config;

import io.nemcon.cli.login.SecretFiles;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds secrets that every user of the machine can read. */
final class SecretsCheck {

    private static final Pattern FILE = Pattern.compile(
            "(?m)^(\\S*(?:secretFile|credentialsFile|privateKey|passwordFile|loginFile|superuserFile|tokenFile))=(.+)$");

    private static final Pattern INLINE = Pattern.compile("(?m)^\\S+=\\*\\*\\*$");

    private SecretsCheck() {}

    /**
     * @param described every key with its value, secrets masked
     * @param file the configuration file, which may have secrets in it
     */
    static void run(String described, @Nullable Path file, ConfigFindings findings) {
        for (MatchResult one : FILE.matcher(described).results().toList()) {
            findings.warningIfAny(SecretFiles.openTo(Path.of(one.group(2).strip())));
        }
        if (file != null && INLINE.matcher(described).find()) {
            findings.warningIfAny(SecretFiles.openTo(file));
        }
    }
}
