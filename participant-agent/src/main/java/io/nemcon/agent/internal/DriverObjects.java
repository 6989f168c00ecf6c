package io.nemcon.agent.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes an object of a driver's class, such as an {@code XADataSource}, and sets its properties by its setters. Errors
 * name the class and the property, but no value, which may be a secret.
 */
public final class DriverObjects {

    /** Prefix of properties that are for Nemcon, and not for the driver. */
    private static final String OURS = "nemcon.";

    /** Names that drivers have for the property with the server's address. */
    private static final List<String> URLS = List.of("url", "jdbcurl", "databaseurl", "brokerurl", "serverurl");

    private DriverObjects() {}

    /** Explains why this class can't be loaded; empty if it can. */
    public static String whyNotFound(String className) {
        try {
            load(className);
            return "";
        } catch (IllegalArgumentException missing) {
            return String.valueOf(missing.getMessage());
        }
    }

    /** Whether this class is there and of this kind. */
    public static boolean isA(Class<?> kind, String className) {
        return whyNotFound(className).isEmpty() && kind.isAssignableFrom(load(className));
    }

    /**
     * Makes an object by the class's constructor without arguments, or by one that takes the URL if no setter does.
     *
     * @param url empty if the properties say where the server is
     * @param properties in any case, with hyphens or without; those that begin with {@code nemcon.} are left out
     * @throws IllegalArgumentException if there is no such class, or it has no such property or refuses a value
     */
    public static <T> T make(Class<T> kind, String className, String url, Map<String, String> properties) {
        Class<?> type = load(className);
        if (!kind.isAssignableFrom(type)) {
            throw new IllegalArgumentException("class " + className + " is not a " + kind.getName());
        }
        T made = kind.cast(made(type, url));
        new TreeMap<>(properties).forEach((name, value) -> {
            if (!name.startsWith(OURS)) {
                set(made, name, value);
            }
        });
        return made;
    }

    /**
     * Sets user and password as far as the object has properties for them. Some drivers use these, and not those that a
     * connection was opened with, when they finish a branch of another connection. One that is set already is left
     * alone: some drivers refuse every change once they have connected.
     */
    public static void login(Object made, String user, @Nullable String password) {
        for (String name : List.of("user", "username")) {
            setNew(made, name, user);
        }
        if (password != null) {
            setNew(made, "password", password);
        }
    }

    private static void setNew(Object made, String name, String value) {
        if (setter(made.getClass(), name).isPresent() && !value.equals(valueOf(made, name))) {
            set(made, name, value);
        }
    }

    /** The value of a property; null if it can't be read. */
    private static @Nullable Object valueOf(Object made, String name) {
        try {
            for (Method method : made.getClass().getMethods()) {
                if (plain(method.getName()).equals("get" + name) && method.getParameterCount() == 0) {
                    return method.invoke(made);
                }
            }
        } catch (IllegalAccessException | InvocationTargetException hidden) {
            // so it is set
        }
        return null;
    }

    private static Class<?> load(String className) {
        ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
        try {
            return Class.forName(className, false, ofThread == null ? DriverObjects.class.getClassLoader() : ofThread);
        } catch (ClassNotFoundException | LinkageError notThere) {
            try {
                return Class.forName(className, false, DriverObjects.class.getClassLoader());
            } catch (ClassNotFoundException missing) {
                throw new IllegalArgumentException(
                        "there is no class " + className
                                + " on the class path: add the driver's jar; for the nemcon command, add it to"
                                + " NEMCON_CLASSPATH",
                        missing);
            } catch (LinkageError broken) {
                throw unusable(className, broken);
            }
        }
    }

    private static Object made(Class<?> type, String url) {
        try {
            boolean byUrl = !url.isEmpty() && urlSetter(type).isEmpty() && hasConstructorForText(type);
            if (byUrl) {
                return type.getConstructor(String.class).newInstance(url);
            }
            Object made = type.getConstructor().newInstance();
            if (!url.isEmpty()) {
                setUrl(made, url);
            }
            return made;
        } catch (InvocationTargetException failed) {
            throw unusable(type.getName(), failed.getCause());
        } catch (ReflectiveOperationException noConstructor) {
            throw new IllegalArgumentException(
                    "class " + type.getName() + " has no public constructor without arguments", noConstructor);
        } catch (LinkageError incomplete) {
            throw unusable(type.getName(), incomplete);
        }
    }

    private static IllegalArgumentException unusable(String className, @Nullable Throwable why) {
        return new IllegalArgumentException(
                "class " + className + " can't be used, perhaps because another jar is missing: " + why, why);
    }

    private static boolean hasConstructorForText(Class<?> type) {
        return Arrays.stream(type.getConstructors())
                .anyMatch(one -> Arrays.equals(one.getParameterTypes(), new Class<?>[] {String.class}));
    }

    private static Optional<String> urlSetter(Class<?> type) {
        return URLS.stream().filter(name -> setter(type, name).isPresent()).findFirst();
    }

    private static void setUrl(Object made, String url) {
        String name = urlSetter(made.getClass())
                .orElseThrow(() -> new IllegalArgumentException("class "
                        + made.getClass().getName()
                        + " has no URL property: specify the server with its other properties. "
                        + known(made.getClass())));
        set(made, name, url);
    }

    private static void set(Object made, String name, String value) {
        Method setter = setter(made.getClass(), name)
                .orElseThrow(() -> new IllegalArgumentException("class "
                        + made.getClass().getName() + " has no property '" + name + "'. " + known(made.getClass())));
        Class<?> type = setter.getParameterTypes()[0];
        Object argument = SetterValue.read(type, value)
                .orElseThrow(() -> refused(made, name, "expected " + SetterValue.wanted(type)));
        try {
            setter.invoke(made, argument);
        } catch (InvocationTargetException failed) {
            String told = String.valueOf(failed.getCause());
            throw refused(made, name, value.isEmpty() ? told : told.replace(value, "***"));
        } catch (IllegalAccessException hidden) {
            throw refused(made, name, "its setter can't be called: " + hidden.getMessage());
        }
    }

    private static IllegalArgumentException refused(Object made, String name, String why) {
        return new IllegalArgumentException(
                "class " + made.getClass().getName() + " refuses the value of property '" + name + "': " + why);
    }

    /** If there are several, takes the one for text: it leaves the reading to the driver. */
    private static Optional<Method> setter(Class<?> type, String property) {
        String wanted = plain(property);
        return setters(type)
                .filter(method -> plain(nameOf(method)).equals(wanted))
                .min(Comparator.comparing(method -> SetterValue.of(method.getParameterTypes()[0])));
    }

    private static Stream<Method> setters(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().startsWith("set")
                        && method.getName().length() > 3
                        && method.getParameterCount() == 1
                        && !Modifier.isStatic(method.getModifiers())
                        && SetterValue.of(method.getParameterTypes()[0]) != SetterValue.OTHER);
    }

    private static String nameOf(Method setter) {
        String name = setter.getName().substring(3);
        boolean shouted = name.length() > 1 && Character.isUpperCase(name.charAt(1));
        return shouted ? name : name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    private static String plain(String name) {
        return name.replace("-", "").toLowerCase(Locale.ROOT);
    }

    private static String known(Class<?> type) {
        return "Its properties are: "
                + setters(type).map(DriverObjects::nameOf).distinct().sorted().collect(Collectors.joining(", "));
    }
}
