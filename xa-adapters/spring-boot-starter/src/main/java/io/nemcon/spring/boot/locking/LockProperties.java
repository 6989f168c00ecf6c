package io.nemcon.spring.boot.locking;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of distributed locks: {@code nemcon.locks.*}.
 *
 * @param requireGroup Whether the lock annotation, ShedLock's provider and Spring Integration's registry need
 *     nemcon.group. The locks of an embedded ledger do not exclude other instances of the application.
 */
@ConfigurationProperties("nemcon.locks")
public record LockProperties(@DefaultValue("true") boolean requireGroup) {}
