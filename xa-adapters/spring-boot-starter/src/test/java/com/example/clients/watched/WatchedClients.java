package com.example.clients.watched;

import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestTemplate;

/** Has clients that can be watched at run time. */
public class WatchedClients {
    private final RestTemplate template = new RestTemplate();

    @Autowired
    private MailSender mail;

    /** Counts the emails, and sends none. */
    public static class Mailbox implements MailSender {
        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void send(SimpleMailMessage... messages) {
            count.addAndGet(messages.length);
        }

        public int count() {
            return count.get();
        }
    }

    @Transactional
    public void postInTransaction(URI address) {
        post(address);
    }

    public void post(URI address) {
        template.postForLocation(address, "an order");
    }

    @Transactional
    public void mailInTransaction() {
        mail();
    }

    public void mail() {
        mail.send(new SimpleMailMessage());
    }
}
