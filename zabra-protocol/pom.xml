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
    <artifactId>zabra-protocol</artifactId>
    <name>zabra-protocol</name>
    <description>Transactions, snapshot records and messages between servers</description>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-wire</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>
</project>
