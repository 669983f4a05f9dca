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
    <artifactId>zabra-tree</artifactId>
    <name>zabra-tree</name>
    <description>The replicated state: znodes, sessions, watches, ACLs; request to txn, txn to result</description>

    <properties>
        <maven.test.skip>${computing.tests.skip}</maven.test.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-protocol</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>
</project>
