package io.nemcon.boot.oldest;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.batch.core.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.item.database.builder.JpaPagingItemReaderBuilder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.incrementer.MySQLMaxValueIncrementer;
import org.springframework.transaction.PlatformTransactionManager;

/** On MySQL, Spring Batch draws its ids on a connection of its own, which it commits. */
class BatchIT {

    @EnableAutoConfiguration
    static class Nightly {
        @Bean
        Job copy(
                JobRepository jobs,
                PlatformTransactionManager transactions,
                EntityManagerFactory unit,
                JdbcTemplate jdbc) {
            // A writer may draw ids in the same way.
            var ids = new MySQLMaxValueIncrementer(jdbc.getDataSource(), "BATCH_JOB_SEQ", "ID");
            return new JobBuilder("copy", jobs)
                    .start(new StepBuilder("copy", jobs)
                            .<Sale, Sale>chunk(2, transactions)
                            .reader(new JpaPagingItemReaderBuilder<Sale>()
                                    .name("sales")
                                    .entityManagerFactory(unit)
                                    .queryString("select s from Sale s where s.id < 10 order by s.id")
                                    .pageSize(2)
                                    .build())
                            .writer(chunk -> chunk.forEach(sale -> {
                                ids.nextLongValue();
                                jdbc.update("insert into sale values (?, ?)", sale.id + 10, 4 / (4 - sale.id));
                            }))
                            .build())
                    .build();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nemcon.enabled=false", "nemcon.enabled=true", "spring.datasource.mode=two-phase"})
    void aJobCommitsItsChunksAndRollsBackTheOneThatFails(String setting) {
        String url = Applications.newDatabase("MySQL");
        Applications.outside(url).update("insert into sale values (1, 0), (2, 0), (3, 0), (4, 0)");

        Applications.start(
                        Nightly.class,
                        setting,
                        "spring.datasource.url=" + url,
                        "spring.batch.jdbc.initialize-schema=always")
                .close();

        assertThat(Applications.sales(url)).containsExactly(1, 2, 3, 4, 11, 12);
        assertThat(Applications.outside(url).queryForObject("select status from BATCH_JOB_EXECUTION", String.class))
                .isEqualTo("FAILED");
    }
}
