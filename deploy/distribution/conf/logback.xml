<?xml version="1.0" encoding="UTF-8"?>
<!-- What a broker logs, and where. BARNABAS_LOG_LEVEL sets the level of Barnabas's own: INFO unless it says otherwise, and
     `curl -d '{"logger":"barnabas","level":"DEBUG"}' -H 'Content-Type: application/json' HOST:8558/api/log-levels` while it runs.
     BARNABAS_LOG_FORMAT=json makes each line an object of JSON. -->
<configuration>
  <!-- No shutdownHook: it would end the log while the broker stops. The broker empties the queue itself. -->

  <!-- stdout has the one line that says that the broker has started. -->
  <condition class="ch.qos.logback.core.boolex.PropertyEqualityCondition">
    <key>BARNABAS_LOG_FORMAT</key>
    <value>json</value>
  </condition>
  <if>
    <then>
      <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
          <withSequenceNumber>false</withSequenceNumber>
          <withNanoseconds>false</withNanoseconds>
          <withContext>false</withContext>
          <withMessage>false</withMessage>
          <withArguments>false</withArguments>
          <withFormattedMessage>true</withFormattedMessage>
        </encoder>
      </appender>
    </then>
    <else>
      <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
          <!-- Messages contain names that clients choose. So line breaks, and characters that a terminal obeys or hides,
               become '?'. A stack trace keeps its tabs, and the line breaks before its frames and causes. -->
          <pattern>%date{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %replace(%msg){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]', '?'}%n%replace(%ex){'(?!\t|\n(\t|Caused by: |\z))[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]', '?'}%nopex</pattern>
        </encoder>
      </appender>
    </else>
  </if>

  <!-- Nobody waits for a slow console: what does not fit is dropped. -->
  <appender name="queue" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>8192</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <appender-ref ref="console"/>
  </appender>

  <logger name="barnabas" level="${BARNABAS_LOG_LEVEL:-INFO}"/>

  <!-- Of use when something is wrong with the cluster: set akka to INFO or DEBUG then. -->
  <logger name="akka" level="WARN"/>
  <!-- It says of each try that it failed; what is waited for is said by barnabas.server. -->
  <logger name="akka.management.cluster.bootstrap" level="OFF"/>
  <logger name="org.apache.kafka" level="WARN"/>

  <root level="INFO">
    <appender-ref ref="queue"/>
  </root>
</configuration>
