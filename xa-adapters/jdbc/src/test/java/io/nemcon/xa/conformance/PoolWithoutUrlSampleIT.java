package io.nemcon.xa.conformance;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The part of {@link PoolWithoutUrlContractIT} for every build: promises that need a second connection. */
@ParameterizedClass
@EnumSource(
        value = DatabaseAndMode.class,
        names = {"POSTGRES_LOCAL", "MARIADB_TWO_PHASE"})
class PoolWithoutUrlSampleIT extends ContractTests {

    @Override
    ContractLogin customizeLogin(ContractLogin defaults) {
        return defaults.withPoolOnly();
    }

    @Override
    Stream<Promise> applicablePromises() {
        return Stream.of(Promise.DEADLOCK, Promise.SILENT_CONNECTION);
    }
}
