package io.nemcon.benchmarks.idle;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import java.util.List;

/** A database in which nothing is ever prepared. */
record EmptyResource(ResourceName name) implements RecoverableResource {

    @Override
    public List<Listed> prepared() {
        return List.of();
    }

    @Override
    public String commit(Listed branch) {
        return "no such branch";
    }

    @Override
    public String rollback(Listed branch) {
        return "no such branch";
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) {
        return Testimony.UNKNOWN;
    }

    @Override
    public boolean hasWitness() {
        return false;
    }

    @Override
    public void close() {}
}
