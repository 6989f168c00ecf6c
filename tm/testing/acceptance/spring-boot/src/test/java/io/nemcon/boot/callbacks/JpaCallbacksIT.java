package io.nemcon.boot.callbacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes through JPA in the callbacks after a commit, with ids from Hibernate's table generator. */
class JpaCallbacksIT {

    @Entity(name = "Note")
    static class Note {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        Long id;
    }

    record Saved(Runnable listener) {}

    static class Notes {
        @PersistenceContext
        private EntityManager entities;

        @Autowired
        private ApplicationEventPublisher events;

        public void persist() {
            entities.persist(new Note());
        }

        @Transactional
        public void save() {
            persist();
        }

        @Transactional
        public void saveWithCallback(Runnable callback) {
            persist();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    callback.run();
                }
            });
        }

        @Transactional
        public void saveWithListener(Runnable listener) {
            persist();
            events.publishEvent(new Saved(listener));
        }

        @TransactionalEventListener
        public void onSaved(Saved event) {
            event.listener().run();
        }

        public long count() {
            return entities.createQuery("SELECT count(*) FROM Note", Long.class).getSingleResult();
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withInitializer(context -> AutoConfigurationPackages.register(
                    (BeanDefinitionRegistry) context.getBeanFactory(), Note.class.getPackageName()))
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    HibernateJpaAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withBean(Notes.class)
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "spring.jpa.hibernate.ddl-auto=create",
                    "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());

    /** @param openInView whether an entity manager is bound beforehand, as it is in a web request */
    private static void save(ApplicationContext context, String method, boolean openInView, Runnable afterCommit) {
        Notes notes = context.getBean(Notes.class);
        EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
        try (EntityManager ofView = factory.createEntityManager()) {
            if (openInView) {
                TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(ofView));
            }
            if (method.equals("saveWithCallback")) {
                notes.saveWithCallback(afterCommit);
            } else {
                notes.saveWithListener(afterCommit);
            }
        } finally {
            TransactionSynchronizationManager.unbindResourceIfPossible(factory);
        }
    }

    @ParameterizedTest
    @CsvSource({"saveWithCallback, false", "saveWithCallback, true", "saveWithListener, false", "saveWithListener, true"
    })
    void aTransactionalMethodStoresItsEntityAndIsNoRisk(String method, boolean openInView) {
        application.run(context -> {
            Notes notes = context.getBean(Notes.class);

            save(context, method, openInView, notes::save);

            assertThat(notes.count()).isEqualTo(2);
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
        });
    }
}
