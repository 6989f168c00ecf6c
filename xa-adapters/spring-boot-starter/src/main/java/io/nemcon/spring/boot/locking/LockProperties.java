package io.nemcon.spring.boot.locking;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties of distributed locks: {@code nemcon.locks.*}. */
@ConfigurationProperties("nemcon.locks")
public class LockProperties {

    /**
     * Whether the lock annotation, ShedLock's provider and Spring Integration's registry need nemcon.group. The locks
     * of an embedded ledger do not exclude other instances of the application.
     */
    private boolean requireGroup = true;

    public boolean isRequireGroup() {
        return requireGroup;
    }

    public void setRequireGroup(boolean requireGroup) {
        this.requireGroup = requireGroup;
    }
}
