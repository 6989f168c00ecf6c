package shop;

import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts, orders once, says how long each took and what processor time it cost, and ends. */
@SpringBootApplication
public class ShopApplication {

    public static void main(String[] arguments) {
        ConfigurableApplicationContext application = SpringApplication.run(ShopApplication.class, arguments);
        long startMs = System.currentTimeMillis()
                - ManagementFactory.getRuntimeMXBean().getStartTime();
        long startCpuMs = cpuMs();
        long beforeNanos = System.nanoTime();
        application.getBean(Shop.class).order(42);
        long firstMs = (System.nanoTime() - beforeNanos) / 1_000_000;
        long firstCpuMs = cpuMs() - startCpuMs;
        System.out.println("start-up " + startMs + " ms, of processors " + startCpuMs + " ms; first transaction "
                + firstMs + " ms, of processors " + firstCpuMs + " ms");
        System.exit(SpringApplication.exit(application));
    }

    private static long cpuMs() {
        var machine = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return machine.getProcessCpuTime() / 1_000_000;
    }
}
