/**
 * Keeps a MyBatis session right when its transaction moves to another database or times out.
 */
// May import: client, spring.boot.routing, Spring, MyBatis.
@NullMarked
package io.nemcon.spring.mybatis;

import org.jspecify.annotations.NullMarked;
