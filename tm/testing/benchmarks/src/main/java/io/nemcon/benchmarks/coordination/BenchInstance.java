package io.nemcon.benchmarks.coordination;

/**
 * A registered instance of a service.
 *
 * @param address host and port
 * @param weight how much of the load it wants
 */
public record BenchInstance(String service, String address, String zone, int weight) {

    private static final String ZONE = "?zone=";
    private static final String WEIGHT = "&weight=";

    /** The nth of a service; any two are different. */
    public static BenchInstance number(String service, int n) {
        String address = "10." + (n >> 16) + "." + (n >> 8 & 0xff) + "." + (n & 0xff) + ":20880";
        return new BenchInstance(service, address, "zone-" + n % 3, 100);
    }

    /** All but the service, without a slash. */
    String text() {
        return address + ZONE + zone + WEIGHT + weight;
    }

    /** @throws IllegalArgumentException if that is no text of an instance */
    static BenchInstance parse(String service, String text) {
        int zone = text.indexOf(ZONE);
        int weight = text.indexOf(WEIGHT, zone + 1);
        if (zone < 0 || weight < 0) {
            throw new IllegalArgumentException("no instance: " + text);
        }
        return new BenchInstance(
                service,
                text.substring(0, zone),
                text.substring(zone + ZONE.length(), weight),
                Integer.parseInt(text.substring(weight + WEIGHT.length())));
    }
}
