package io.nemcon.calls;

/** The stock service, as Dubbo has it. */
public interface CalledStock {

    /**
     * Notes that a piece was taken for this order. Fails after that if the order is negative.
     *
     * @return what the caller is answered
     */
    String take(int order);
}
