<configuration>
  <!-- One line an event: time, level, what, then key=value pairs. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %-5level %logger{0}: %msg %kvp%n</pattern>
    </encoder>
  </appender>
  <appender name="self" class="io.opentelemetry.instrumentation.logback.appender.v1_0.OpenTelemetryAppender">
    <keyValuePairAttributesIncluded>*</keyValuePairAttributesIncluded>
  </appender>
  <logger name="com.linecorp.armeria" level="warn"/>
  <!-- It warns of reflection v1alpha at each start, which is served on purpose, beside v1. -->
  <logger name="com.linecorp.armeria.server.grpc.GrpcServiceBuilder" level="error"/>
  <logger name="io.grpc" level="warn"/>
  <!-- A line for each stream that a hostile client has opened and reset. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="error"/>
  <!-- Kafka's clients warn of each attempt to connect; the server says what that costs. -->
  <logger name="org.apache.kafka" level="error"/>
  <!-- Brokers that tests run in the same process. -->
  <logger name="kafka" level="error"/>
  <logger name="state.change.logger" level="error"/>
  <logger name="io.netty" level="warn"/>
  <!-- Two servers in one process share an executor, and Lucene would like an incubating module. -->
  <logger name="io.micrometer" level="error"/>
  <logger name="org.apache.lucene.internal.vectorization" level="error"/>
  <root level="info">
    <appender-ref ref="console"/>
    <appender-ref ref="self"/>
  </root>
</configuration>
