/** Data sources and transactions as JNDI resources of a web application in Tomcat or Jetty. */
@NullMarked
package io.nemcon.jndi;

import org.jspecify.annotations.NullMarked;
