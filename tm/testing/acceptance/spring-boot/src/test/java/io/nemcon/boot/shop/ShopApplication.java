package io.nemcon.boot.shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An ordinary application with two databases. Nothing in it is about transactions but {@code @Transactional}. */
@SpringBootApplication
class ShopApplication {}
