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
    <artifactId>zabra-consensus</artifactId>
    <name>zabra-consensus</name>
    <description>What makes a transaction durable and committed, as a pure machine</description>

    <properties>
        <maven.test.skip>${computing.tests.skip}</maven.test.skip>
        <test.jvm.flags>${test.jvm.searches}</test.jvm.flags>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-protocol</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-fixtures</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
