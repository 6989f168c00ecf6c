package io.nemcon.xa.recovery;

import io.nemcon.agent.BatchedMarkers;
import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.NumberedPlace;
import io.nemcon.agent.OtherModes;
import io.nemcon.agent.Position;
import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.agent.internal.OnlyResource;
import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.failover.AgentsCounters;
import io.nemcon.xa.failover.PrimaryServer;
import io.nemcon.xa.spi.AdapterSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recovers whatever a database contains. A branch is finished by the mode that has listed it, and a commit marker is
 * checked by the mode that has written it. The database's identity and its restore check come from the configured mode,
 * because those of different modes cannot be compared. Used by one thread at a time; {@link #close} may be called by
 * another.
 */
public final class AllModesRecovery
        implements RecoverableResource, BatchedMarkers, AgentsCounters.Owner, OtherLedgers.Owner, OnlyResource {

    private final ModeRecovery configured;
    private final SecondaryModes others;
    private final SecondaryPurge purge;
    private final AgentsCounters counters;

    /** The names of the branches that the last scan has found. */
    private Set<String> listed = Set.of();

    public AllModesRecovery(ModeRecovery configured) {
        this.configured = configured;
        this.others = new SecondaryModes(configured);
        this.purge = new SecondaryPurge(others);
        this.counters = new AgentsCounters(configured.settings(), configured::withConnection);
    }

    @Override
    public AgentsCounters counters() {
        return counters;
    }

    @Override
    public boolean isOnlyResource() {
        return configured.settings().isOnlyResource();
    }

    /** Returns the recovery of the configured mode alone. */
    public ModeRecovery configured() {
        return configured;
    }

    @Override
    public OtherModes otherModes() {
        return others;
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        List<Listed> all = others.listAll();
        listed = all.stream().map(Listed::text).collect(Collectors.toSet());
        return all;
    }

    /**
     * Returns null for the configured mode. The only branches that an agent finishes although they are not listed are
     * aborted ones in undo mode, which must be kept from preparing later.
     */
    private @Nullable SecondaryMode modeOf(Listed branch) {
        if (listed.contains(branch.text())) {
            return others.listing(branch);
        }
        SecondaryMode undo = others.writing(Witness.UNDO);
        boolean namedByAgent = branch.text().equals(String.valueOf(branch.branch()));
        return namedByAgent && undo != null && undo.hasReadableTables() ? undo : null;
    }

    private RecoverableResource recoveryOf(Listed branch) {
        SecondaryMode mode = modeOf(branch);
        return mode == null ? configured : mode.recovery();
    }

    private String finish(Listed branch, SecondaryModes.Call<String> command) throws ResourceUnreachableException {
        SecondaryMode mode = modeOf(branch);
        return mode == null ? command.on(configured) : others.finish(mode, command);
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return commit(branch, false);
    }

    @Override
    public String commit(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return finish(branch, recovery -> recovery.commit(branch, ownerAlive));
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return rollback(branch, false);
    }

    @Override
    public String rollback(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return finish(branch, recovery -> recovery.rollback(branch, ownerAlive));
    }

    @Override
    public String stoppedBy(Listed branch) {
        return recoveryOf(branch).stoppedBy(branch);
    }

    @Override
    public String statementToFinish(Listed branch, Decision decision) {
        return recoveryOf(branch).statementToFinish(branch, decision);
    }

    @Override
    public Testimony ask(BranchId branch, Witness marker) throws ResourceUnreachableException {
        SecondaryMode mode = marker.isPresent() ? others.writing(marker) : null;
        return mode == null ? configured.ask(branch, marker) : others.ask(mode, branch, marker);
    }

    @Override
    public Set<BranchId> committedAmong(List<BranchId> branches) throws ResourceUnreachableException {
        return configured instanceof BatchedMarkers markers ? markers.committedAmong(branches) : Set.of();
    }

    @Override
    public boolean tidy() throws ResourceUnreachableException {
        boolean more = configured.tidy();
        return purge.tidy() || more;
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        List<WitnessedBranch> old = new ArrayList<>(configured.oldWitnesses(group, max));
        old.addAll(purge.oldMarkers(group, max - old.size()));
        return old;
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {
        List<BranchId> rest = purge.remove(group, branches);
        if (!rest.isEmpty() || branches.isEmpty()) {
            configured.removeWitnesses(group, rest);
        }
    }

    @Override
    public ResourceName name() {
        return configured.name();
    }

    @Override
    public @Nullable PreparedUse preparedUse() throws ResourceUnreachableException {
        return configured.preparedUse();
    }

    @Override
    public @Nullable UndoUse undoUse() throws ResourceUnreachableException {
        return configured.undoUse();
    }

    @Override
    public DecisionRecords decisions() {
        return configured.decisions();
    }

    @Override
    public boolean mayBeSetBack() {
        return configured.mayBeSetBack();
    }

    @Override
    public long position() throws ResourceUnreachableException {
        return configured.position();
    }

    @Override
    public String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        return configured.lostCommit(timeline, position);
    }

    @Override
    public long run() throws ResourceUnreachableException {
        return configured.run();
    }

    @Override
    public boolean isNumbered() {
        return configured.isNumbered();
    }

    @Override
    public @Nullable Position<ResourceUnreachableException> evidenceOfCommits() throws ResourceUnreachableException {
        return configured.evidenceOfCommits();
    }

    @Override
    public @Nullable NumberedPlace place() throws ResourceUnreachableException {
        return configured.place();
    }

    @Override
    public boolean tellsServer() {
        return true;
    }

    @Override
    public String server() throws ResourceUnreachableException {
        return configured.withConnection(PrimaryServer::of);
    }

    @Override
    public String database() throws ResourceUnreachableException {
        return configured.database();
    }

    @Override
    public boolean mayBeMistaken() {
        return configured.mayBeMistaken();
    }

    @Override
    public boolean goesOnAsStranger(String reason) {
        return configured.goesOnAsStranger(reason);
    }

    @Override
    public boolean succeeds(String previousIdentity) throws ResourceUnreachableException {
        return configured.succeeds(previousIdentity);
    }

    @Override
    public boolean isRestoredFrom(String previousIdentity) throws ResourceUnreachableException {
        return configured.isRestoredFrom(previousIdentity);
    }

    @Override
    public String hindrance() throws ResourceUnreachableException {
        return configured.hindrance();
    }

    @Override
    public boolean hasWitness() {
        return configured.hasWitness();
    }

    @Override
    public boolean commitsDurably(Listed branch) {
        return recoveryOf(branch).commitsDurably(branch);
    }

    @Override
    public @Nullable Shipping shipping() {
        return configured.shipping();
    }

    @Override
    public OtherLedgers otherLedgers() {
        AdapterSettings settings = configured.settings();
        return new LedgerSigns(settings, configured::withConnection, settings::connect);
    }

    @Override
    public boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return configured.hasCommittedAny(branches);
    }

    @Override
    public void close() {
        others.close();
        configured.close();
    }
}
