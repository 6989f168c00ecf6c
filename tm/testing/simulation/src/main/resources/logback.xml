<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern></encoder>
  </appender>
  <!-- Faults are what a simulation is made of: what the product logs of them is of interest with one seed only. -->
  <root level="${nemcon.log.level:-OFF}"><appender-ref ref="stderr"/></root>
</configuration>
