<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>heliograph-traceql</artifactId>
  <description>TraceQL: parse, print and evaluate on the spans of whole traces</description>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-otlp</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-syntax</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-storage-core</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The reference evaluator judges the query service's answers, too. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

</project>
