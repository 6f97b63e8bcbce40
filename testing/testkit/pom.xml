<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>heliograph-testkit</artifactId>
  <description>Virtual clock, seeds, a fault-injecting file system and OTLP generators with ground truth</description>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-proto</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- For tests of modules that have commands. -->
    <!-- For tests of modules that use Netty. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><optional>true</optional></dependency>
    <!-- Only to skip a test; JUnit brings it wherever tests run. -->
    <dependency><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId><version>1.3.0</version><optional>true</optional></dependency>
  </dependencies>

</project>
