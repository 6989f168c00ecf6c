package io.nemcon.core.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Duty;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Server;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.DeciderCommand.ServerFound;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand.BindResource;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Binds each resource to one database server. Nothing in a physical copy tells it from its original, or from the original
 * after a restart or a failover. The difference is that the original of a copy still accepts writes.
 *
 * <pre>
 * a process finds another server                  it is a candidate, and the agents are asked to look at theirs
 * an agent then finds the primary                 the candidate is contested
 * a process then finds the candidate again        it is refused for good: both accept writes at the same time
 * no agent finds the primary, or they are silent  the candidate becomes the primary
 * </pre>
 *
 * <p>Silence does not prove that the former primary has ended. So the answers of agents count only after they have learned
 * of the change, and a former primary that turns out to accept writes beside the present one suspends the resource.
 */
record PrimaryRules(Ledger ledger) {

    /** After this time the agents' reports about a candidate are too old, and they are asked again. */
    private static final long REPORTS_AGE_MAX_MS = 10_000;

    Result found(Session sender, ServerFound report) {
        Resources.Resource resource = ledger.resources.find(report.resource());
        if (resource == null || resource.binding.anyServer || resource.binding.version != report.version()) {
            return new Result.NotApplicable();
        }
        if (report.kind() == ServerFound.Kind.BY_AGENT) {
            reportedByAgent(resource, sender.id, report.server());
        } else {
            claimed(resource, sender, report);
        }
        return new Result.Done();
    }

    private void reportedByAgent(Resources.Resource resource, SessionId agent, String id) {
        PrimaryBinding binding = resource.binding;
        if (resource.agents.contains(agent)) {
            binding.agents.put(agent.index(), Duty.NONE);
        }
        Server candidate = binding.candidate();
        if (candidate != null && candidate.role() == Role.CANDIDATE && binding.has(Role.PRIMARY, id)) {
            binding.servers.remove(candidate);
            binding.add(candidate.with(Role.CONTESTED));
        }
    }

    private void claimed(Resources.Resource resource, Session sender, ServerFound claim) {
        PrimaryBinding binding = resource.binding;
        String id = claim.server();
        if (binding.has(Role.PRIMARY, id) || binding.has(Role.REFUSED, id)) {
            return;
        }
        Server found = new Server(binding.version + 1, Role.CANDIDATE, id, sender.name, ledger.timeMs);
        Server candidate = binding.candidate();
        boolean waited = claim.kind() == ServerFound.Kind.CLAIM_AFTER_TIMEOUT;
        if (binding.primary() == null) {
            binding.add(found.with(Role.PRIMARY));
        } else if (candidate == null || ledger.timeMs - candidate.foundMs() > REPORTS_AGE_MAX_MS) {
            nominate(resource, found);
        } else if (!candidate.id().equals(id)) {
            if (waited) {
                nominate(resource, found);
            }
        } else if (candidate.role() == Role.CONTESTED) {
            refuse(resource, candidate);
        } else if (waited || binding.agentsAwaited() == 0) {
            promote(resource, candidate, Role.REPLACED);
        } else {
            wakeAwaitedAgents(resource); // A notification may have been lost.
        }
    }

    private void nominate(Resources.Resource resource, Server candidate) {
        resource.binding.servers.removeIf(PrimaryBinding::isCandidate);
        resource.binding.add(candidate);
        resource.binding.agents.replaceAll((agent, duty) -> duty == Duty.CATCH_UP ? duty : Duty.LOOK);
        wakeAwaitedAgents(resource);
    }

    private void refuse(Resources.Resource resource, Server candidate) {
        PrimaryBinding binding = resource.binding;
        Server primary = binding.primary();
        boolean wasPrimary = binding.has(Role.REPLACED, candidate.id());
        binding.servers.removeIf(server -> server.id().equals(candidate.id()));
        binding.add(candidate.with(Role.REFUSED));
        if (wasPrimary && primary != null && ledger.incidents.setBack(resource.name) == null) {
            String evidence = "two servers accept writes, and each may lack commits of the other: " + primary.id()
                    + " has replaced " + candidate.id() + ", which is back. Stop one of them, and choose the other with"
                    + " 'nemcon resource bind' before you close this incident";
            DeciderRunner.open(
                    ledger,
                    new SessionCommand.OpenIncident(IncidentKind.RESOURCE_SET_BACK, resource.name, "", evidence));
        }
    }

    private void promote(Resources.Resource resource, Server chosen, Role ofFormerPrimary) {
        PrimaryBinding binding = resource.binding;
        Server former = binding.primary();
        binding.servers.removeIf(server ->
                server.id().equals(chosen.id()) || server.role() == Role.PRIMARY || PrimaryBinding.isCandidate(server));
        if (former != null && !former.id().equals(chosen.id())) {
            binding.add(former.with(ofFormerPrimary));
        }
        binding.add(chosen.with(Role.PRIMARY));
        binding.agents.replaceAll((agent, duty) -> Duty.CATCH_UP);
        wakeAwaitedAgents(resource);
    }

    private void wakeAwaitedAgents(Resources.Resource resource) {
        resource.binding.agents.forEach((agent, duty) -> {
            if (duty != Duty.NONE) {
                ledger.emit(new Effect.AgentWanted(new SessionId(agent), List.of(resource.name)));
            }
        });
    }

    /**
     * Returns a refusal if this session's answer may come from a former primary; otherwise null. A session that is no
     * agent may have taken the place of one that expired during a pause, and so has missed the change.
     */
    @Nullable
    Result refusalOfAnswer(ResourceName name, SessionId sender) {
        Resources.Resource resource = ledger.resources.find(name);
        if (resource == null || resource.binding.anyServer || resource.binding.servers.size() < 2) {
            return null;
        }
        boolean stale =
                resource.binding.agents.get(sender.index()) == Duty.CATCH_UP || !resource.agents.contains(sender);
        return stale
                ? new Result.Refused("resource " + name + " may have another primary than this agent knows")
                : null;
    }

    /** Whether the agent has to look at the binding, which it does whenever it registers. */
    static boolean awaits(Resources.Resource resource, SessionId agent) {
        return resource.binding.agents.getOrDefault(agent.index(), Duty.NONE) != Duty.NONE;
    }

    String refusalOf(BindResource bind) {
        Resources.Resource resource = ledger.resources.find(bind.resource());
        if (resource == null) {
            return "there is no resource " + bind.resource();
        }
        return bind.server() == BindResource.ANY || numbered(resource, bind.server()) != null
                ? ""
                : "resource " + bind.resource() + " has no server " + bind.server() + "; 'nemcon resource servers "
                        + bind.resource() + "' lists them";
    }

    void bind(BindResource bind) {
        Resources.Resource resource = ledger.resources.find(bind.resource());
        if (resource == null) {
            return;
        }
        PrimaryBinding binding = resource.binding;
        Server chosen = numbered(resource, bind.server());
        binding.anyServer = chosen == null;
        if (chosen == null) {
            binding.servers.removeIf(PrimaryBinding::isCandidate);
            binding.agents.replaceAll((agent, duty) -> Duty.NONE);
            binding.version++;
        } else {
            promote(resource, chosen, Role.REFUSED);
        }
    }

    private static @Nullable Server numbered(Resources.Resource resource, long number) {
        return resource.binding.find(server -> server.number() == number);
    }

    PrimaryAnswer.Servers servers(ResourceName name, @Nullable SessionId agent) {
        Resources.Resource resource = ledger.resources.find(name);
        if (resource == null || ledger.version < LedgerVersions.WITH_PRIMARIES) {
            return new PrimaryAnswer.Servers(false, 0, List.of(), 0, Duty.NONE);
        }
        PrimaryBinding binding = resource.binding;
        boolean registered = agent != null && resource.agents.contains(agent);
        return new PrimaryAnswer.Servers(
                !binding.anyServer,
                binding.version,
                binding.servers,
                binding.agentsAwaited(),
                agent != null && registered ? binding.agents.getOrDefault(agent.index(), Duty.ENROL) : Duty.NONE);
    }

    /** Copies of one database have the same identity, so the server has to be the same too. */
    PrimaryAnswer.Aliases aliases() {
        record Database(String identity, String server) {}
        Map<Database, ResourceName> recovered = new HashMap<>();
        Map<ResourceName, Database> others = new TreeMap<>();
        for (Resources.Resource resource : ledger.resources.all()) {
            Server primary = resource.binding.primary();
            if (primary != null && !resource.database.isEmpty()) {
                Database database = new Database(withoutLocation(resource.database), primary.id());
                if (hasStandaloneAgent(resource)) {
                    recovered.putIfAbsent(database, resource.name);
                } else {
                    others.put(resource.name, database);
                }
            }
        }
        List<PrimaryAnswer.Alias> aliases = new ArrayList<>();
        others.forEach((name, database) -> {
            ResourceName alias = recovered.get(database);
            if (alias != null && aliases.size() < AnswerCodec.ROWS_MAX) {
                aliases.add(new PrimaryAnswer.Alias(alias, name));
            }
        });
        return new PrimaryAnswer.Aliases(aliases);
    }

    /** An identity with a stored number begins with a location, which may be a URL that differs between processes. */
    private static String withoutLocation(String identity) {
        return identity.substring(Math.max(0, identity.lastIndexOf(", number ")));
    }

    private boolean hasStandaloneAgent(Resources.Resource resource) {
        return resource.agents.stream()
                .map(ledger.sessions::find)
                .anyMatch(session -> session != null && session.kind == SessionKind.AGENT);
    }
}
