<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %level %logger{0} %msg%n%ex{1}</pattern></encoder>
  </appender>
  <!-- They would say several times a second that another node is gone. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <logger name="kafka.server.ReplicaFetcherThread" level="ERROR"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
