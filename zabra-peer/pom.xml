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
    <artifactId>zabra-peer</artifactId>
    <name>zabra-peer</name>
    <description>One ensemble member assembled, with every port injected</description>

    <dependencies>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-consensus</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-tree</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.zabra</groupId>
            <artifactId>zabra-storage</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.jctools</groupId>
            <artifactId>jctools-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>
</project>
