package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Answers questions about services. */
final class RegistryQueries {

    /** A page of instances ends at about this size, so that it fits into a frame. */
    private static final int PAGE_BYTES = 12 * 1024 * 1024;

    /** Size of a row without its texts. */
    private static final int ROW_BYTES = 100;

    private static final int CHARACTER_BYTES_MAX = 3;

    private final Ledger ledger;
    private final ServiceTable registry;

    RegistryQueries(Ledger ledger) {
        this.ledger = ledger;
        this.registry = ledger.registry;
    }

    Answer answer(RegistryQuery query) {
        if (query instanceof RegistryQuery.Services page) {
            return services(page);
        } else if (query instanceof RegistryQuery.Instances page) {
            return instances(page);
        } else if (query instanceof RegistryQuery.InstancesAgain again) {
            return has(again)
                    ? new RegistryAnswer.SameInstances()
                    : instances(new RegistryQuery.Instances(again.service(), "", RegistryQuery.Instances.ROWS_MAX));
        }
        throw new IllegalArgumentException("internal error: the ledger has no handler for the query " + query);
    }

    private Answer services(RegistryQuery.Services page) {
        List<RegistryAnswer.ServiceInfo> rows = registry.services(page.prefix(), page.after())
                .limit(page.limit() + 1L)
                .map(RegistryQueries::info)
                .toList();
        boolean more = rows.size() > page.limit();
        return new RegistryAnswer.Services(more ? rows.subList(0, page.limit()) : rows, more);
    }

    private static RegistryAnswer.ServiceInfo info(ServiceTable.Service service) {
        int up = (int) service.members.values().stream()
                .filter(member -> member.info().isUp())
                .count();
        return new RegistryAnswer.ServiceInfo(service.name, service.members.size(), up, service.suspects);
    }

    /**
     * Whether the client has the current instances already. An answer from further on in the log than this node is does
     * not count.
     */
    private boolean has(RegistryQuery.InstancesAgain asker) {
        ServiceTable.Service service = registry.service(asker.service());
        return service != null
                && asker.incarnation() == ledger.incarnation
                && asker.index() >= service.changedIndex
                && asker.index() <= ledger.index;
    }

    private Answer instances(RegistryQuery.Instances page) {
        ServiceTable.Service service = registry.service(page.service());
        List<RegisteredInstance> rows = new ArrayList<>();
        int bytes = 0;
        Collection<ServiceTable.Member> members = service == null
                ? List.of()
                : service.members.tailMap(page.after(), false).values();
        for (ServiceTable.Member member : members) {
            if (rows.size() == page.limit() || bytes >= PAGE_BYTES) {
                return new RegistryAnswer.Instances(ledger.incarnation, ledger.index, rows, true);
            }
            rows.add(member.info());
            bytes += sizeMax(member.instance());
        }
        return new RegistryAnswer.Instances(ledger.incarnation, ledger.index, rows, false);
    }

    private static int sizeMax(Instance instance) {
        InstanceKey key = instance.key();
        int characters = key.service().value().length() + key.id().length() + instance.textLength();
        return ROW_BYTES + CHARACTER_BYTES_MAX * characters;
    }

    List<Change> stateOf(Topics topics) {
        String names = topics.namesOf(Topics.SERVICES);
        if (names == null) {
            return List.of();
        }
        List<Change> state = new ArrayList<>();
        registry.services(names, "")
                .takeWhile(service -> topics.isPrefix() || service.name.value().equals(names))
                .flatMap(service -> service.members.values().stream())
                .forEach(member -> state.add(new Change.InstanceChanged(member.info())));
        return state;
    }
}
