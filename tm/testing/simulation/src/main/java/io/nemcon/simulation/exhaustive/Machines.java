package io.nemcon.simulation.exhaustive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The states of one kind of production machine, by number, and the effect of each input on each state, which is
 * computed once.
 *
 * <p>A production object can't be copied. So a state keeps the inputs that first led to it, and is made again by giving
 * them to a new object. States are the same if their texts are (see {@link CanonicalText}). Every step tests whether
 * that is true: where two paths lead to one state, both are continued, and have to agree for ever.
 *
 * @param <M> the machine
 * @param <O> the output of a step
 * @param <V> the view of a state, which is known without running the machine
 */
abstract class Machines<M, O, V> {

    private static final int INPUT_BITS = 20;
    private static final int NOWHERE = -1;

    private static final class Node {
        final int parent;
        final int input;
        int otherParent = NOWHERE;
        int otherInput;

        Node(int parent, int input) {
            this.parent = parent;
            this.input = input;
        }
    }

    private final String kind;
    private final int statesMax;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<V> views = new ArrayList<>();
    private final LongMap known = new LongMap();
    private final Numbered<O> outputs = new Numbered<>();
    private long stepped;

    /** @param bits number of bits that the number of a state may have */
    Machines(String kind, int bits) {
        this.kind = kind;
        this.statesMax = 1 << bits;
    }

    abstract M make();

    abstract O step(M machine, int input);

    abstract String message(M machine);

    abstract V viewOf(M machine);

    /** Returns the state of a new machine. */
    final int first() {
        M machine = make();
        return number(message(machine), machine, NOWHERE, 0);
    }

    final int next(int state, int input) {
        return (int) (result(state, input) >>> Integer.SIZE);
    }

    final O output(int state, int input) {
        return outputs.get((int) result(state, input));
    }

    final V view(int state) {
        return views.get(state);
    }

    final int states() {
        return nodes.size();
    }

    /** Returns how often production code was run. */
    final long stepped() {
        return stepped;
    }

    private long result(int state, int input) {
        long key = (long) state << INPUT_BITS | input;
        long result = known.get(key);
        if (result == LongMap.NONE) {
            result = run(state, input);
            known.put(key, result);
        }
        return result;
    }

    private long run(int state, int input) {
        if (input >> INPUT_BITS != 0) {
            throw new IllegalStateException(kind + ": more than 2^" + INPUT_BITS + " inputs");
        }
        stepped++;
        M machine = again(state);
        O output = step(machine, input);
        String message = message(machine);
        checkTheOther(state, input, message, output);
        return (long) number(message, machine, state, input) << Integer.SIZE | outputs.of(output);
    }

    private void checkTheOther(int state, int input, String message, O output) {
        Node node = nodes.get(state);
        if (node.otherParent == NOWHERE) {
            return;
        }
        M other = again(node.otherParent);
        step(other, node.otherInput);
        O otherOutput = step(other, input);
        String otherText = message(other);
        if (!otherText.equals(message) || !otherOutput.equals(output)) {
            throw new IllegalStateException(kind + ": two ways lead into state " + state + ", and input " + input
                    + " makes " + message + " with " + output + " of the one and " + otherText + " with " + otherOutput
                    + " of the other: something that matters is left out of a state's words");
        }
    }

    private int number(String message, M machine, int parent, int input) {
        Integer number = numbers.get(message);
        if (number == null) {
            number = nodes.size();
            if (number >= statesMax) {
                throw new IllegalStateException(kind + ": more than " + statesMax + " states");
            }
            numbers.put(message, number);
            nodes.add(new Node(parent, input));
            views.add(viewOf(machine));
            return number;
        }
        Node node = nodes.get(number);
        boolean isAnotherWay = node.parent != parent || node.input != input;
        if (isAnotherWay && node.otherParent == NOWHERE && parent != NOWHERE) {
            node.otherParent = parent;
            node.otherInput = input;
        }
        return number;
    }

    /** Returns a machine in that state, which the caller may keep. */
    final M again(int state) {
        List<Integer> inputs = new ArrayList<>();
        for (int at = state; nodes.get(at).parent != NOWHERE; at = nodes.get(at).parent) {
            inputs.add(nodes.get(at).input);
        }
        M machine = make();
        for (int i = inputs.size() - 1; i >= 0; i--) {
            step(machine, inputs.get(i));
        }
        return machine;
    }
}
