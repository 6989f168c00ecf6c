package io.nemcon.xa.conformance;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract in each combination, on a pool that Nemcon opens. */
@ParameterizedClass
@EnumSource(Combination.class)
class ContractIT extends ContractTests {

    @Override
    ContractLogin adapt(ContractLogin usual) {
        return usual;
    }
}
