package io.nemcon.spring.scope;

import org.springframework.util.ClassUtils;

/** Says whether the classes that need JPA may be loaded. */
public final class Jpa {

    public static final boolean IS_PRESENT = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");

    public static final boolean HAS_HIBERNATE = isPresent("org.hibernate.Session");

    private Jpa() {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, Jpa.class.getClassLoader());
    }
}
