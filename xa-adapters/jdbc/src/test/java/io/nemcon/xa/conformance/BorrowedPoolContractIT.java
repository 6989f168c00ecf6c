package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract in each combination that can borrow its connections, on a Druid pool with a filter. */
@Tag("release")
@ParameterizedClass
@EnumSource(value = Combination.class, mode = EnumSource.Mode.MATCH_ALL, names = "(POSTGRES|MYSQL|MARIADB)_.*")
class BorrowedPoolContractIT extends ContractTests {

    @Override
    ContractLogin adapt(ContractLogin usual) {
        return usual.borrowing();
    }
}
