package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows which methods without code in the application write to a database, and which exceptions they can throw. */
final class LibraryCalls {
    /** The writing methods of each type and its subtypes. */
    private static final Map<String, String> WRITERS = Map.ofEntries(
            Map.entry("org.springframework.data.repository.Repository", "(save|delete|remove|insert|update).*"),
            Map.entry("org.springframework.jdbc.core.JdbcOperations", "update|batchUpdate|execute"),
            Map.entry("org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations", "update|batchUpdate"),
            Map.entry("org.springframework.jdbc.core.simple.JdbcClient$StatementSpec", "update"),
            Map.entry("org.springframework.jdbc.core.simple.SimpleJdbcInsertOperations", "execute.*"),
            Map.entry("java.sql.Statement", "execute(Large)?(Update|Batch)?"),
            Map.entry("jakarta.persistence.EntityManager", "persist|merge|remove|save|update|saveOrUpdate|delete"),
            Map.entry("jakarta.persistence.Query", "executeUpdate"),
            Map.entry("org.apache.ibatis.session.SqlSession", "insert|update|delete"),
            Map.entry("com.baomidou.mybatisplus.core.mapper.BaseMapper", "(insert|update|delete).*"),
            Map.entry("com.baomidou.mybatisplus.extension.service.IService", "(save|update|remove).*"),
            Map.entry("com.baomidou.mybatisplus.extension.repository.IRepository", "(save|update|remove).*"),
            Map.entry("com.baomidou.mybatisplus.extension.conditions.update.ChainUpdate", "update|remove"),
            Map.entry("org.jooq.Query", "execute"),
            Map.entry("org.jooq.Batch", "execute"),
            Map.entry("org.jooq.DSLContext", "execute(Insert|Update|Delete)?"),
            Map.entry("org.jooq.UpdatableRecord", "store|insert|update|delete|merge"));

    private static final Pattern OTHER_STORE = Pattern.compile(
            "org\\.springframework\\.data\\.(mongodb|elasticsearch|keyvalue|cassandra|neo4j|couchbase|ldap|r2dbc)\\..*");
    private static final Pattern WRITING_ANNOTATION = Pattern.compile("org\\.springframework\\.data\\..*\\.Modifying"
            + "|org\\.apache\\.ibatis\\.annotations\\.(Insert|Update|Delete)(Provider)?");
    private static final Pattern READING_ANNOTATION = Pattern.compile("org\\.apache\\.ibatis\\.annotations\\.Select.*");

    /** A mapper that MyBatis does not know yet is recognized by its name, and its writing methods by theirs. */
    private static final Pattern MAPPER = Pattern.compile(".*(Mapper|Dao|DAO)");

    private static final Pattern MAPPER_WRITE =
            Pattern.compile("(insert|update|delete|save|add|create|remove|upsert|merge"
                    + "|clean|clear|reset|increase|decrease|deduct|batch(?!Get|Select|Find|Query))([A-Z].*)?");

    /** Methods that reject their argument with one of the JDK's unchecked exceptions, mostly without declaring it. */
    private static final Pattern REJECTING = Pattern.compile(
            ".*\\.(parse\\w*|orElseThrow|\\w+Exact|divide|fromString)\\(.*"
                    + "|.*\\.valueOf\\(.*String;\\).*|java\\.util\\.Optional\\.get\\(.*|.*\\.(Assert|Preconditions|Validate)\\..*");

    private static final List<String> HARMLESS =
            List.of("java.", "org.slf4j.", "org.apache.commons.logging.", "org.apache.logging.", "kotlin.");

    private final ApplicationCode code;
    private final Map<Member, Boolean> writing = new HashMap<>();

    LibraryCalls(ApplicationCode code) {
        this.code = code;
    }

    boolean writes(Member call) {
        return writing.computeIfAbsent(call, this::isWriter);
    }

    private boolean isWriter(Member call) {
        Set<String> types =
                code.load(call.owner()).stream().flatMap(LibraryCalls::namesOf).collect(Collectors.toSet());
        Optional<Boolean> mapped = types.stream()
                .flatMap(type -> code.statements().writes(type + "." + call.name()).stream())
                .reduce(Boolean::logicalOr);
        if (mapped.isPresent()) {
            return mapped.get();
        }
        if (types.stream().anyMatch(OTHER_STORE.asMatchPredicate()) || isAnnotated(call, READING_ANNOTATION)) {
            return false;
        }
        return types.stream().map(WRITERS::get).filter(Objects::nonNull).anyMatch(call.name()::matches)
                || isAnnotated(call, WRITING_ANNOTATION)
                || (code.contains(call.owner())
                        && MAPPER.matcher(call.owner()).matches()
                        && MAPPER_WRITE.matcher(call.name()).matches());
    }

    private boolean isAnnotated(Member call, Pattern name) {
        return code.contains(call.owner())
                && code.reflect(call).stream()
                        .flatMap(method -> Stream.of(method.getAnnotations()))
                        .anyMatch(annotation -> name.matcher(
                                        annotation.annotationType().getName())
                                .matches());
    }

    /** Returns the names of the class and of all its supertypes. */
    static Stream<String> namesOf(Class<?> type) {
        return Stream.concat(
                Stream.of(type.getName()),
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(LibraryCalls::namesOf));
    }

    Stream<Class<?>> declaredBy(Member call) {
        return code.reflect(call).stream().flatMap(method -> Stream.of(method.getExceptionTypes()));
    }

    /** Whether a call that does not write can end with one of these exceptions. */
    boolean mayThrow(Member call, Caught caught) {
        if (declaredBy(call).anyMatch(caught::includesSome)) {
            return true;
        }
        boolean rejects = REJECTING
                .matcher(call.owner() + "." + call.name() + call.descriptor())
                .matches();
        boolean isHarmless = ApplicationPackages.startsWithAny(call.owner(), HARMLESS);
        return (caught.includes(RuntimeException.class) && (rejects || !isHarmless))
                || caught.types()
                        .filter(type -> RuntimeException.class.isAssignableFrom(type) && !code.contains(type.getName()))
                        .anyMatch(type -> type.getName().startsWith("java.") ? rejects : !isHarmless);
    }
}
