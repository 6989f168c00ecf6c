<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} %msg%n</pattern></encoder>
  </appender>
  <!-- These tests stop nodes and close connections on purpose. -->
  <logger name="com.alipay.sofa.jraft" level="OFF"/>
  <logger name="io.nemcon.wire" level="ERROR"/>
  <logger name="org.apache" level="OFF"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
