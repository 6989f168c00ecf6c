package io.nemcon.admin.group;

import java.util.regex.Pattern;

/**
 * Corrects the plurals in the ledger's refusals for display. The ledger cannot change these texts, because the audit
 * log stores them, and nodes of different builds must store the same.
 */
public final class LedgerRefusals {

    private static final Pattern PLURAL_OF_ONE =
            Pattern.compile("( 1 (?:unfinished |open )?(?:branch|transaction|session|incident))e?s\\b");

    private LedgerRefusals() {}

    public static String forDisplay(String refusal) {
        return PLURAL_OF_ONE.matcher(refusal).replaceAll("$1");
    }
}
