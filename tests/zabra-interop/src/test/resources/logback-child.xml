<configuration>
    <!-- Of the reference's processes; their standard output goes to a file. -->
    <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{5}</pattern>
        </encoder>
    </appender>
    <root level="${interop.child.log:-WARN}">
        <appender-ref ref="STDOUT"/>
    </root>
</configuration>
