package io.nemcon.boot.queue;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * An ordinary application with a database and a broker. Nothing in it is about transactions but {@code @Transactional}.
 */
@SpringBootApplication
class QueueApplication {}
