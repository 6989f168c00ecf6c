package io.nemcon.demo;

import java.util.OptionalLong;

/**
 * The kill of an app.
 *
 * @param unanswered transfers whose end it had requested, and whose outcome it was never told
 * @param resolveMs time from the kill until none of its branches was prepared any more; empty if some stayed
 */
record AppKill(String app, int unanswered, OptionalLong resolveMs) {}
