package io.nemcon.springcalls.stock;

import org.springframework.data.jpa.repository.JpaRepository;

interface Items extends JpaRepository<Item, Integer> {

    /** Unlike the inherited methods, a declared query is not transactional. */
    Item findByName(String name);
}
