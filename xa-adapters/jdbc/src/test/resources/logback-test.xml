<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n%ex{1}</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="console"/></root>
  <!-- tests break connections and register H2 all the time -->
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="io.nemcon.xa" level="ERROR"/>
  <logger name="io.zonky" level="ERROR"/>
</configuration>
