/**
 * Authorization of the requests to a node's port. {@link io.nemcon.server.access.RequestRules} says which roles may
 * send a request, {@link io.nemcon.server.access.ApplicationRules} limits an application to what is its own, and {@link
 * io.nemcon.server.access.AuthorizedService} applies both in front of every service.
 */
@NullMarked
package io.nemcon.server.access;

import org.jspecify.annotations.NullMarked;
