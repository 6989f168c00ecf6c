package io.nemcon.boot.shop;

import org.springframework.data.jpa.repository.JpaRepository;

/** The rows of the first database. */
interface OrderedItems extends JpaRepository<ItemOrdered, Long> {}
