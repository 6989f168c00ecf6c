package io.nemcon.boot.queue;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.devtools.restart.Restarter;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The application under DevTools, which restart it in the same process as after a change of its classes; it orders once
 * each time.
 */
final class RestartingProgram {

    static final int STARTS = 3;

    private static final String STARTED = "shop.started";

    private RestartingProgram() {}

    public static void main(String[] arguments) {
        ConfigurableApplicationContext application = SpringApplication.run(QueueApplication.class, arguments);
        int starts = Integer.getInteger(STARTED, 0) + 1; // what is static begins anew each time
        System.setProperty(STARTED, String.valueOf(starts));
        application.getBean(OrderSender.class).order(starts);
        System.out.println(OrderingProgram.ORDERED + starts);
        if (starts == STARTS) {
            System.exit(SpringApplication.exit(application));
        }
        new Thread(() -> Restarter.getInstance().restart()).start();
    }
}
