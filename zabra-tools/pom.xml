<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.zabra</groupId>
        <artifactId>zabra-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>zabra-tools</artifactId>
    <name>zabra-tools</name>
    <description>The logic of the commands: checks, ensemble changes, file tools and local servers</description>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-server</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-client</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-bench</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>com.github.davidmoten</groupId>
            <artifactId>aws-lightweight-client-java</artifactId>
        </dependency>
    </dependencies>
</project>
