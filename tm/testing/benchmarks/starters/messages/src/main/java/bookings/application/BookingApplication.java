package bookings.application;

import jakarta.jms.MessageListener;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** Starts the listener with the number of threads that it reads, and stops it at the next word. Ends with its input. */
@SpringBootApplication
public class BookingApplication {

    /** Spring Boot has no property for the cache level. */
    @Bean
    static BeanPostProcessor cacheLevel(Environment environment) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof DefaultJmsListenerContainerFactory factory) {
                    factory.setCacheLevelName(environment.getProperty("bookings.cache-level", "CACHE_AUTO"));
                }
                return bean;
            }
        };
    }

    /** Copies the annotated listener's container, because one that has run keeps its number of threads. */
    private static DefaultMessageListenerContainer newContainer(BeanFactory beans, int threads) {
        DefaultMessageListenerContainer annotated = (DefaultMessageListenerContainer)
                beans.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("bookings");
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setDestination(annotated.getDestinationName());
        endpoint.setConcurrency(threads + "-" + threads);
        endpoint.setMessageListener((MessageListener) annotated.getMessageListener());
        DefaultMessageListenerContainer container =
                beans.getBean(DefaultJmsListenerContainerFactory.class).createListenerContainer(endpoint);
        container.afterPropertiesSet();
        return container;
    }

    public static void main(String[] arguments) throws InterruptedException {
        ConfigurableApplicationContext application = SpringApplication.run(BookingApplication.class, arguments);
        for (Scanner commands = new Scanner(System.in); commands.hasNextInt(); ) {
            DefaultMessageListenerContainer listener = newContainer(application, commands.nextInt());
            listener.start();
            System.out.println("done");
            commands.next();
            CountDownLatch stopped = new CountDownLatch(1);
            listener.stop(stopped::countDown);
            stopped.await();
            listener.shutdown();
            System.out.println("done");
        }
        System.exit(SpringApplication.exit(application));
    }
}
