package com.example.provider;

import com.example.LocalDubbo;
import java.io.IOException;
import org.apache.dubbo.config.spring.context.annotation.EnableDubbo;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Offers the savings account as a Dubbo service. */
@SpringBootApplication
@EnableDubbo
public class Provider {
    public static void main(String[] args) throws IOException {
        LocalDubbo.configure();
        new SpringApplicationBuilder(Provider.class).profiles("provider").run(args);
    }
}
