<configuration>
    <!-- The clients under test log every lost connection; a test says itself what went wrong. -->
    <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
        </encoder>
    </appender>
    <root level="${interop.log:-OFF}">
        <appender-ref ref="STDERR"/>
    </root>
</configuration>
