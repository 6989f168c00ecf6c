package io.nemcon.architecture;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Selects the product's own classes, from folders or jars, without tests and without other projects' classes in our
 * jars.
 */
public final class WithoutTests implements ImportOption {

    @Override
    public boolean includes(Location location) {
        return !location.contains("/test-classes/")
                && !location.contains("-tests.jar")
                && !location.contains("/io/nemcon/wire/shaded/")
                && !location.contains("/io/nemcon/protocols/shaded/")
                && !location.contains("/io/nemcon/server/shaded/");
    }
}
