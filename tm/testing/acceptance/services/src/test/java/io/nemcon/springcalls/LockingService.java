package io.nemcon.springcalls;

import io.nemcon.client.lock.LockException;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.TransactionLock;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** A service that numbers tickets. It reads and then inserts, so only its lock prevents equal numbers. */
@RestController
@ImportAutoConfiguration({
    NemconAutoConfiguration.class,
    ServicesAutoConfiguration.class,
    TransactionAutoConfiguration.class,
    ServletWebServerFactoryAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class,
    WebMvcAutoConfiguration.class
})
class LockingService {

    static final String READY = "ready at port ";

    private final JdbcTemplate jdbc;

    LockingService(DataSource database) {
        this.jdbc = new JdbcTemplate(database);
    }

    @PostMapping("/tickets/{concert}")
    @Transactional
    @TransactionLock("'concert:' + #p0")
    public String issue(@PathVariable("concert") int concert) {
        int number = 1 + jdbc.queryForObject("SELECT count(*) FROM ticket WHERE concert = ?", Integer.class, concert);
        jdbc.update("INSERT INTO ticket VALUES (?, ?)", concert, number);
        return String.valueOf(number);
    }

    @ExceptionHandler
    @ResponseStatus(HttpStatus.LOCKED)
    public String refused(LockException refusal) {
        return refusal.getMessage();
    }

    public static void main(String[] properties) {
        ParentPipe.listen(line -> {}, () -> Runtime.getRuntime().halt(1));
        Environment environment = new SpringApplicationBuilder(LockingService.class)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "spring.cloud.inetutils.ignored-interfaces=.*")
                .properties("server.address=127.0.0.1", "server.port=0", "nemcon.services.join=required")
                .properties(properties)
                .run()
                .getEnvironment();
        ParentPipe.say(READY + environment.getProperty("local.server.port"));
    }
}
