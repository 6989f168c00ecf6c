package io.nemcon.simulation.planted;

/**
 * A method into which a switch is woven.
 *
 * @param arguments number of the method's arguments, since its name may be overloaded
 * @param advice the code that is woven around it
 */
record Planting(String type, String method, int arguments, Class<?> advice) {}
