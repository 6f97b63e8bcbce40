<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>heliograph-anomaly-detection</artifactId>
  <description>Anomaly detection: learns a baseline for each operation and reports deviations</description>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-base</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.dmfs</groupId><artifactId>lib-recur</artifactId></dependency>
    <dependency><groupId>org.dmfs</groupId><artifactId>rfc5545-datetime</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

</project>
