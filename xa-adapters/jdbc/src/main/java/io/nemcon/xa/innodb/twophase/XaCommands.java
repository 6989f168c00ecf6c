package io.nemcon.xa.innodb.twophase;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.TwoPhasePort;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.SQLException;

/** What the branches of MariaDB and MySQL have in common in two-phase mode. */
public abstract class XaCommands implements BranchCommands, TwoPhasePort {

    protected final BranchId id;
    protected final AdapterSettings settings;
    protected final Owner owner;
    protected final InnoDbWork work;
    private final String product;

    protected XaCommands(String product, BranchId id, AdapterSettings settings, Owner owner, InnoDbWork work) {
        this.product = product;
        this.id = id;
        this.settings = settings;
        this.owner = owner;
        this.work = work;
    }

    @Override
    public final TwoPhasePort twoPhase() {
        return this;
    }

    @Override
    public final ObservedWork work() {
        return work;
    }

    @Override
    public final boolean canEndEarly() {
        return true;
    }

    @Override
    public final void cancel() throws SQLException {
        try (InnoDbInspection server = InnoDbInspection.open(settings)) {
            server.cancel(owner);
        }
    }

    @Override
    public final String message(SQLException error) {
        return InnoDbErrors.message(error);
    }

    @Override
    public final String details() {
        return work.firstFailure();
    }

    @Override
    public final String describe() {
        return settings.name() + " (" + product + ", " + id + ", connection " + owner.connectionId() + ")";
    }
}
