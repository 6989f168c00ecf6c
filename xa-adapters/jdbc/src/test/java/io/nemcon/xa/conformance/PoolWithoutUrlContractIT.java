package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract tests on a pool whose URL and login Nemcon does not know, so that recovery uses the pool too. */
@Tag("release")
@ParameterizedClass
@EnumSource(value = DatabaseAndMode.class, mode = EnumSource.Mode.MATCH_ALL, names = "(POSTGRES|MYSQL|MARIADB)_.*")
class PoolWithoutUrlContractIT extends ContractTests {

    @Override
    ContractLogin customizeLogin(ContractLogin defaults) {
        return defaults.withPoolOnly();
    }
}
