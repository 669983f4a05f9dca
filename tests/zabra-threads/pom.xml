<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zabra</groupId>
        <artifactId>zabra-parent</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>zabra-threads</artifactId>
    <name>zabra-threads</name>
    <description>Tests of what the server's threads share, with Lincheck</description>

    <properties>
        <lincheck.version>3.7</lincheck.version>
        <!-- Lincheck loads a Java agent, and reads the fields of lambdas in java.util. -->
        <lincheck.flags>-XX:+EnableDynamicAgentLoading --add-opens=java.base/java.util=ALL-UNNAMED</lincheck.flags>
        <!-- With more than one processor, Lincheck's waiting threads spin and delay the one that runs. -->
        <test.jvm.flags>-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=1</test.jvm.flags>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- Lincheck's own version cannot read the classes of JDK 27, and a race with the JDK's locks hangs. -->
            <dependency>
                <groupId>org.ow2.asm</groupId>
                <artifactId>asm-bom</artifactId>
                <version>9.11.1</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-server</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.jetbrains.lincheck</groupId>
            <artifactId>lincheck</artifactId>
            <version>${lincheck.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- Without JaCoCo: Lincheck would switch threads at each of its counters. -->
                    <argLine>${lincheck.flags} ${test.jvm.flags} ${test.jvm.base}</argLine>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>soak</id>
            <properties>
                <test.jvm.flags/>
            </properties>
        </profile>
    </profiles>
</project>
