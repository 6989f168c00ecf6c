package io.nemcon.spring.boot.code;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ibatis.mapping.SqlCommandType;
import org.apache.ibatis.session.SqlSessionFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Asks MyBatis whether the method of a mapper writes. */
interface MappedStatements {
    /** Empty if MyBatis has no statement with this id, which is the method's qualified name. */
    Optional<Boolean> writes(String id);

    static MappedStatements of(ConfigurableListableBeanFactory beans) {
        return ClassUtils.isPresent(
                        "org.apache.ibatis.session.SqlSessionFactory", MappedStatements.class.getClassLoader())
                ? new OfMyBatis(Stream.of(beans.getBeanNamesForType(SqlSessionFactory.class, false, false))
                        .filter(beans::containsSingleton)
                        .map(name -> beans.getBean(name, SqlSessionFactory.class))
                        .toList())
                : id -> Optional.empty();
    }

    /** Loaded only in applications with MyBatis. */
    record OfMyBatis(List<SqlSessionFactory> factories) implements MappedStatements {
        @Override
        public Optional<Boolean> writes(String id) {
            return factories.stream()
                    .map(SqlSessionFactory::getConfiguration)
                    .filter(configuration -> configuration.hasStatement(id, false))
                    .map(configuration ->
                            configuration.getMappedStatement(id, false).getSqlCommandType() != SqlCommandType.SELECT)
                    .findFirst();
        }
    }
}
