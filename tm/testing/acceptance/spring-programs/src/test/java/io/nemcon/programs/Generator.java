package io.nemcon.programs;

import static io.nemcon.programs.Program.Action.*;
import static org.springframework.transaction.annotation.Propagation.*;

import io.nemcon.programs.Program.Action;
import io.nemcon.programs.Program.Entry;
import io.nemcon.programs.Program.Method;
import io.nemcon.programs.Program.Rule;
import io.nemcon.programs.Program.Stack;
import io.nemcon.programs.Program.Step;
import io.nemcon.programs.Program.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;

/** Draws a program from a seed. What ends a program or its comparison early is rare, so that most run to their end. */
final class Generator {

    static final int ROWS = 3;
    static final int SHORT_TIMEOUT = 1;

    /** The ids of steps are above those of the rows that exist at the start. */
    private int lastId = 10;

    private final SplittableRandom random;
    private final Stack stack;

    /** Each program uses only some kinds of work, so that those meet each other often. */
    private final List<Action> actions = new ArrayList<>(List.of(READ, UPDATE));

    private Generator(Stack stack, long seed) {
        this.random = new SplittableRandom(seed);
        this.stack = stack;
    }

    static Program draw(Stack stack, long seed) {
        return new Generator(stack, seed).program();
    }

    private Program program() {
        mayUse(50, INSERT, SHOW_ISOLATION, SHOW_SPRINGS_STATE);
        mayUse(20, UPDATE_BY_FUNCTION, UPDATE_IN_WITH);
        mayUse(40, CALLBACKS, EVENT, BUFFERED_INSERT);
        mayUse(25, MYBATIS_READ, MYBATIS_READ, MYBATIS_UPDATE, MYBATIS_BATCH);
        mayUse(stack.hasRouter() ? 0 : 20, CACHED_READ, CACHED_READ, CACHED_UPDATE, CACHED_UPDATE);
        mayUse(stack.hasJpa ? 70 : 0, JPA_FIND, JPA_QUERY, JPA_CHANGE, JPA_CHANGE, JPA_CHANGE_EARLIER_ENTITY);
        mayUse(stack.hasJpa ? 35 : 0, JPA_PERSIST, JPA_FLUSH, JPA_LOAD_LAZILY, JPA_CHANGE_COPY);
        Entry entry = chance(4) ? Entry.JOB : entry();
        int requests = entry.isService() && chance(40) ? 2 : 1;
        return new Program(
                stack, entry, Stream.generate(() -> steps(0, 0)).limit(requests).toList());
    }

    private void mayUse(int percent, Action... kind) {
        if (chance(percent)) {
            actions.addAll(List.of(kind));
        }
    }

    private Entry entry() {
        Entry entry = oneOf(
                Entry.DIRECT,
                Entry.WEB,
                Entry.WEB_WITH_VIEW,
                Entry.LISTENER,
                Entry.LISTENER,
                Entry.SERVICE,
                Entry.SERVICE_WITH_VIEW);
        return entry.hasView() && !stack.hasJpa ? entry() : entry;
    }

    private List<Step> steps(int depth, int database) {
        int methodPercent = depth == 0 ? 65 : depth < 3 ? 25 : 0;
        return Stream.<Step>generate(() -> chance(methodPercent) ? method(depth, database) : work(depth, database))
                .limit(1 + random.nextInt(4))
                .toList();
    }

    private Method method(int depth, int outerDatabase) {
        int id = ++lastId;
        boolean switches = depth == 0 || chance(stack == Stack.JOINED ? 60 : 15);
        int database = switches ? random.nextInt(stack.databases) : outerDatabase;
        if (random.nextInt(400) == 0) {
            List<Step> slow = List.of(new Work(++lastId, OUTLAST_TIMEOUT, database, 1));
            return new Method(
                    id, database, REQUIRED, Isolation.DEFAULT, false, SHORT_TIMEOUT, Rule.DEFAULT, false, slow);
        }
        return new Method(
                id,
                database,
                propagation(),
                chance(15) ? oneOf(Isolation.values()) : Isolation.DEFAULT,
                chance(15),
                chance(10) ? 50 : -1,
                chance(20) ? oneOf(Rule.values()) : Rule.DEFAULT,
                chance(25),
                steps(depth + 1, database));
    }

    private Propagation propagation() {
        if (chance(4)) {
            return oneOf(MANDATORY, NEVER);
        }
        return chance(65) ? REQUIRED : oneOf(REQUIRES_NEW, REQUIRES_NEW, NESTED, SUPPORTS, NOT_SUPPORTED, null);
    }

    private Work work(int depth, int methodsDatabase) {
        Action action = actions.get(random.nextInt(actions.size()));
        if (chance(6)) {
            action = oneOf(
                    THROW_UNCHECKED,
                    THROW_UNCHECKED,
                    THROW_CHECKED,
                    THROW_BEFORE_COMMIT,
                    SET_ROLLBACK_ONLY,
                    DUPLICATE_KEY);
        } else if (stack.hasJpa && chance(1)) {
            action = JPA_OWN_COMMIT;
        }
        int database = depth == 0 || chance(10) ? random.nextInt(stack.databases) : methodsDatabase;
        return new Work(++lastId, action, database, 1 + random.nextInt(ROWS));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
