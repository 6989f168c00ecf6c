package io.nemcon.boot.queue;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The application as a process that orders without end, until somebody kills it. */
final class OrderingProgram {

    static final String READY = "the application is ready";
    static final String ORDERED = "ordered ";

    private OrderingProgram() {}

    /**
     * @param arguments properties, among them {@code --first}, the number of the first order; without it there are none
     */
    public static void main(String[] arguments) throws InterruptedException {
        ConfigurableApplicationContext application = SpringApplication.run(QueueApplication.class, arguments);
        System.out.println(READY);
        Integer first = application.getEnvironment().getProperty("first", Integer.class);
        if (first == null) {
            Thread.currentThread().join();
            return;
        }
        OrderSender orders = application.getBean(OrderSender.class);
        for (int number = first; ; number++) {
            try {
                orders.order(number);
                System.out.println(ORDERED + number);
            } catch (
                    RuntimeException failed) { // on a busy machine one may come to its timeout; the next is another one
                System.out.println("not told of " + number + ": " + failed);
            } catch (Error broken) {
                broken.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        }
    }
}
