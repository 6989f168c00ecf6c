package io.nemcon.xa.inventory;

/** A reason to leave a database as it is, and what to do about it. */
public record Obstacle(String cause, String remedy) {

    public String message() {
        return cause + "; " + remedy;
    }
}
