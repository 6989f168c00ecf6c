package io.nemcon.client.jta;

import static io.nemcon.client.jta.CompletionResult.systemException;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXaResource;
import io.nemcon.client.transaction.BranchList;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.xa.XaBranch;
import io.nemcon.client.xa.XaCodes;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.host.HostLock;
import jakarta.transaction.SystemException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * Enlists the XAResources of one transaction (JTA 2.0, 3.3.1). Thread-safe.
 *
 * <p>An XAResource that already has a branch is associated with it again. Another one joins that branch if it has the
 * same name and {@code isSameRM} returns true. Any other starts a new branch. Some drivers return true and then cannot
 * join (MySQL, MariaDB), so a refused join also starts a new branch, which is correct with any driver.
 */
final class XaResourceEnlister {

    private static final int NAME_LENGTH_MAX = 64;

    /**
     * The default resource name for each XAResource class. Stored as a string, so that a driver's class does not retain
     * Nemcon's class loader.
     */
    private static final ClassValue<String> DEFAULT_NAMES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            String name = "xa." + nameOf(type).replaceAll("[^A-Za-z0-9._-]", "_");
            return name.length() <= NAME_LENGTH_MAX ? name : name.substring(0, NAME_LENGTH_MAX);
        }
    };

    /** The key of the branch that this XAResource started, compared by identity. */
    private record ResourceIdentityKey(XAResource resource) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ResourceIdentityKey same && same.resource == resource;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(resource);
        }
    }

    /**
     * The result of {@link #delist}.
     *
     * @param delisted whether the association was ended or suspended
     * @param cause why the transaction can only roll back now; null if it may commit
     */
    record DelistResult(boolean delisted, @Nullable RollbackCause cause) {}

    private final Environment environment;
    private final BranchList branches;
    private final MissingRecoveryAgentWarning missingAgentWarning;

    /** Held during enlistment, so that two threads do not start two branches for one XAResource. */
    private final HostLock enlistLock;

    XaResourceEnlister(Environment environment, BranchList branches, MissingRecoveryAgentWarning missingAgentWarning) {
        this.environment = environment;
        this.missingAgentWarning = missingAgentWarning;
        this.branches = branches;
        this.enlistLock = new HostLock(environment.host());
    }

    /**
     * Enlists the resource. Returns null on success, or the cause for a rollback if the resource responds with XA_RB*.
     *
     * @throws SystemException if enlistment fails for another reason, which is the exception's cause
     */
    @Nullable
    RollbackCause enlist(XAResource resource, BranchContext context) throws SystemException {
        ResourceName name = nameOf(resource);
        enlistLock.lock();
        try {
            Enlistment existing = findEnlistment(resource);
            if (existing != null) {
                existing.runExclusively(() -> branchOf(existing).enlistAgain(resource));
            } else if (!tryJoinExistingBranch(resource, name)) {
                startBranch(resource, name, context);
            }
            return null;
        } catch (XAException failed) {
            String message = "resource " + name + " is not enlisted: " + XaCodes.describe("start", failed);
            if (XaCodes.isRollback(failed)) {
                return new RollbackCause(Reason.VOTED_NO, message, failed);
            }
            throw systemException(message, failed);
        } catch (SQLException refused) {
            throw systemException("resource " + name + " is not enlisted: " + refused.getMessage(), refused);
        } finally {
            enlistLock.unlock();
        }
    }

    private void startBranch(XAResource resource, ResourceName name, BranchContext context)
            throws XAException, SQLException {
        if (!XaBranch.isOnePhaseOnly(resource)) { // A resource that cannot prepare leaves nothing in doubt.
            missingAgentWarning.beforeEnlistment(name, resource);
        }
        @Nullable XAException[] thrown = new XAException[1];
        try {
            branches.enlist(
                    new ResourceIdentityKey(resource),
                    name,
                    resource instanceof NamedXaResource named && named.isBroker(),
                    (id, branchContext) -> {
                        try {
                            return XaBranch.start(
                                    environment.host(),
                                    environment.sessions().repeatedRollbacks(),
                                    resource,
                                    id,
                                    branchContext,
                                    name);
                        } catch (XAException failed) {
                            thrown[0] = failed;
                            throw new SQLException(failed);
                        }
                    },
                    context);
        } catch (SQLException refused) {
            if (thrown[0] != null) {
                throw thrown[0];
            }
            throw refused;
        }
    }

    /**
     * Joins the XAResource to an existing branch of the same resource manager. Returns false if there is none that it
     * can join.
     */
    private boolean tryJoinExistingBranch(XAResource resource, ResourceName name) throws XAException {
        for (Enlistment existing : branches.all()) {
            if (existing.branch() instanceof XaBranch branch
                    && branch.name().equals(name)
                    && branch.isSameRm(resource)
                    && tryJoin(existing, branch, resource)) {
                return true;
            }
        }
        return false;
    }

    private static boolean tryJoin(Enlistment existing, XaBranch branch, XAResource resource) throws XAException {
        try {
            existing.runExclusively(() -> branch.join(resource));
            return true;
        } catch (XAException failed) {
            if (XaCodes.isRollback(failed)) {
                throw failed;
            }
            return false;
        }
    }

    DelistResult delist(XAResource resource, int flag) throws SystemException {
        if (flag != XAResource.TMSUCCESS && flag != XAResource.TMFAIL && flag != XAResource.TMSUSPEND) {
            throw new SystemException("delistResource takes TMSUCCESS, TMFAIL or TMSUSPEND, not " + flag);
        }
        Enlistment existing = findEnlistment(resource);
        if (existing == null) {
            return new DelistResult(false, null);
        }
        XaBranch branch = branchOf(existing);
        String failure = flag == XAResource.TMFAIL ? branch.describe() + " was delisted with TMFAIL" : null;
        boolean[] delisted = new boolean[1];
        try {
            existing.runExclusively(() -> delisted[0] = branch.delist(resource, flag));
            return new DelistResult(
                    delisted[0], failure == null ? null : new RollbackCause(Reason.APPLICATION, failure));
        } catch (XAException failed) {
            RollbackCause cause = failure != null
                    ? new RollbackCause(Reason.APPLICATION, failure, failed)
                    : new RollbackCause(
                            Reason.VOTED_NO, branch.describe() + ": " + XaCodes.describe("end", failed), failed);
            // After XA_RB* the association has still ended.
            return new DelistResult(XaCodes.isRollback(failed), cause);
        }
    }

    private @Nullable Enlistment findEnlistment(XAResource resource) {
        for (Enlistment existing : branches.all()) {
            if (existing.branch() instanceof XaBranch branch && branch.hasResource(resource)) {
                return existing;
            }
        }
        return null;
    }

    private static XaBranch branchOf(Enlistment enlistment) {
        return (XaBranch) enlistment.branch();
    }

    private static ResourceName nameOf(XAResource resource) {
        return resource instanceof NamedXaResource named
                ? named.resourceName()
                : new ResourceName(DEFAULT_NAMES.get(resource.getClass()));
    }

    /**
     * Derives a resource name from a class. It must be the same in every run, because a recovery agent may be
     * registered under it.
     */
    private static String nameOf(Class<?> type) {
        if (Proxy.isProxyClass(type)) {
            return "Proxy"; // A proxy class's own name contains a number that varies between runs.
        }
        boolean anonymous = type.getSimpleName().isEmpty();
        return anonymous ? type.getName().substring(type.getName().lastIndexOf('.') + 1) : type.getSimpleName();
    }
}
