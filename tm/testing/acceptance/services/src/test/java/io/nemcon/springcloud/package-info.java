/**
 * Spring Cloud applications that find each other through Nemcon's starter.
 *
 * <p>Start reading at {@link io.nemcon.springcloud.SpringCloudIT}.
 */
@NullMarked
package io.nemcon.springcloud;

import org.jspecify.annotations.NullMarked;
