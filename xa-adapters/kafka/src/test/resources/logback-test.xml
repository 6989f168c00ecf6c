<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n%ex{1}</pattern></encoder>
  </appender>
  <!-- no broker answers in these tests -->
  <root level="ERROR"><appender-ref ref="console"/></root>
</configuration>
