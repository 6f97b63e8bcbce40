<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>heliograph-profile-store</artifactId>
  <description>Stores profiles in pages, and scans them for queries</description>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-otlp</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-base</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-storage-core</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-ingest-log</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-consumer</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-otlp-receiver</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

</project>
