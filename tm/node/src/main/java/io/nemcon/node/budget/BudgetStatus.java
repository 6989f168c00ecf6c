package io.nemcon.node.budget;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.text.Sizes;

/**
 * How much of the memory budget is in use, as one node sees it.
 *
 * @param smallestNode the node from whose heap the budget is derived
 * @param largestOwner the owner that has the most state, and so is nearest to its share; empty if none has any
 * @param largestKind describes the kind of state that takes the most memory
 * @param refusing whether this node has refused a request for lack of memory within the last minute
 */
public record BudgetStatus(
        long usedBytes,
        long budgetBytes,
        String smallestNode,
        String largestOwner,
        long largestOwnerBytes,
        String largestKind,
        boolean refusing) {

    /** The part of the budget, or of a share, from which operators are warned. */
    public static final double WARNING_RATIO = 0.8;

    /** Returns the used part of the budget or of the largest owner's share, whichever is higher. */
    public double usedRatio() {
        long share = StateBudget.share(budgetBytes, usedBytes - largestOwnerBytes);
        return Math.max((double) usedBytes / budgetBytes, share > 0 ? (double) largestOwnerBytes / share : 0);
    }

    /** Says in sentences what takes the memory. */
    public String describe() {
        return "The group's state takes " + Sizes.rounded(usedBytes) + " of " + Sizes.rounded(budgetBytes)
                + ", and its largest part is " + largestKind + "."
                + (largestOwner.isEmpty()
                        ? ""
                        : " The largest user is " + largestOwner + ", with " + Sizes.rounded(largestOwnerBytes) + ".");
    }

    public void writeTo(ByteWriter out) {
        out.writeVar(usedBytes).writeVar(budgetBytes).writeString(smallestNode);
        out.writeString(largestOwner).writeVar(largestOwnerBytes).writeString(largestKind);
        out.writeBoolean(refusing);
    }

    public static BudgetStatus readFrom(ByteReader in) {
        return new BudgetStatus(
                in.readVar(),
                in.readVar(),
                in.readString(),
                in.readString(),
                in.readVar(),
                in.readString(),
                in.readBoolean());
    }
}
