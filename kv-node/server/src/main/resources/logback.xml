<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Messages quote what clients and peers have sent, which must not begin a line or steer a terminal. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level %logger{0}: %replace(%msg){'[\p{Cc}\u2028\u2029]', '?'}%n</pattern>
    </encoder>
  </appender>
  <appender name="audit" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Each line is a JSON document that holds its own time. -->
      <pattern>%replace(%msg){'[\p{Cc}\u2028\u2029]', '?'}%n</pattern>
    </encoder>
  </appender>
  <logger name="kvorum.audit" level="INFO" additivity="false">
    <appender-ref ref="audit"/>
  </logger>
  <!-- Vert.x makes its pool of workers known twice, which says nothing to anybody. -->
  <logger name="io.micrometer.core.instrument.MeterRegistry" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="out"/>
  </root>
</configuration>
