package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.OneOf;
import io.nemcon.admin.group.JsonSchemas.Optional;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests by which operators change something, and their results, as {@link JsonText} writes them. */
public final class ActionJson {
    private ActionJson() {}

    /** What every change takes. */
    public record Request(
            @Doc("The operator's name. If a user is logged in, that user's name is used instead.") @Optional
            String who,

            @Doc("The reason, recorded in the audit log. Not needed for a dry run.") @Optional
            String why,

            @Doc("Change nothing; only say what would happen.") @Optional
            boolean dryRun) {}

    public record ResolveRequest(
            @OneOf({"commit", "rollback"}) String decision,
            @Inline Request request) {}

    public record RestoreRequest(
            @Doc("Whether only this database was restored, or several were.")
            @OneOf({"only-this-database", "several-databases"})
            String scope,

            @Inline Request request) {}

    public record ResumeRequest(
            @Doc("Whether only this database has lost commits, or several have.")
            @OneOf({"only-this-database", "several-databases"})
            String scope,

            @Doc("With several databases: the held transactions to commit, separated by commas.") @Optional
            String commit,

            @Doc("Those to roll back.") @Optional String rollback,

            @Doc(
                    "The numbers of the lost and held branches' incidents that you have seen, separated by commas. Refused if there are others.")
            @Optional
            String seen,

            @Inline Request request) {}

    public record ReleaseRequest(
            @Doc("The lock's releaseToken as you have seen it. Only a dry run may leave it out.") @Optional
            String token,

            @Inline Request request) {}

    public record RemoveRequest(
            @Doc("Confirms that you have resolved its remaining branches and incidents by hand.") @Optional
            boolean settled,

            @Doc(
                    "The sum of its unfinished branches and open incidents as you have seen it. Required to settle any, except in a dry run.")
            @Optional
            String left,

            @Inline Request request) {}

    public record InstanceRequest(
            @Doc("The id of the instance.") String id,

            @Doc("Its field 'since' as you have seen it. Only a dry run may leave it out.") @Optional
            String since,

            @Inline Request request) {}

    public record MemberRequest(
            @OneOf({"add", "promote", "remove"}) String verb,
            @Doc("host:port") String node,
            @Inline Request request) {}

    public record TransferRequest(
            @Doc("host:port") @Optional String node,

            @Doc(
                    "The leader as you have seen it. Refused if another node leads. Required without 'node', except in a dry run.")
            @Optional
            String from,

            @Inline Request request) {}

    public record Acceptance(
            boolean dryRun,

            @Doc("Can be false only in a dry run. Otherwise a refusal is returned as an error.")
            boolean accepted,

            @Doc("Why it would be refused.") @Nullable String refusal) {
        /** @param refusal empty if it was or would be carried out */
        public static Acceptance of(boolean dryRun, String refusal) {
            return new Acceptance(dryRun, refusal.isEmpty(), JsonText.nullIfEmpty(refusal));
        }
    }

    public record Resolved(
            Decision decision, @Inline Acceptance acceptance, TransactionJson.TransactionDetail transaction) {}

    public record Closed(@Inline Acceptance acceptance, TransactionJson.@Nullable Incident incident) {}

    public record RestoreDeclared(@Inline Acceptance acceptance, long incident, RestoreScope scope) {}

    public record Resumed(
            @Inline Acceptance acceptance,

            @Doc("The incidents that were or would be closed.")
            List<Long> closed) {}

    public record Released(
            @Inline Acceptance acceptance,
            @Doc("The lock before the release.") LockJson.@Nullable Lock lock) {}

    public record Removed(
            @Inline Acceptance acceptance,
            @Doc("The resource before its removal.") ReportJson.Resource resource) {}

    public record InstanceRemoved(@Inline Acceptance acceptance, String service, String id) {}

    public record MembersChanged(
            @Inline Acceptance acceptance,

            @Doc("False if the group was already in the requested state.") @Optional @Nullable
            Boolean changed,

            @Inline NodeJson.@Nullable Membership members) {}

    public record LeaderChanged(
            boolean dryRun,
            @Optional @Nullable Boolean accepted,
            @Optional @Nullable String refusal,
            @Inline @Nullable Transfer transfer) {}

    public record Transfer(
            String before,
            String leader,

            @Doc("False if the group was already in the requested state.")
            boolean changed) {}

    @SuppressWarnings("JavaLangClash") // the name of its schema
    public record Error(
            @Doc("What went wrong, and what to do.") String error,

            @Doc("The exit code of the equivalent command: 1 refused or not found, 2 invalid request, 3 no leader,"
                    + " 4 outcome unknown.")
            int exitCode) {}

    public record LoginRequest(
            @Optional String person, @Optional String password) {}

    public record Login(
            @Doc("Null if nobody has logged in.") @Nullable String person,
            boolean loginNeeded,

            @Doc("The name of the credential; null unless a named credential has logged in.") @Nullable
            String name,

            @Doc("Its role: node, operator or reader; null likewise.") @Nullable
            String role) {}
}
