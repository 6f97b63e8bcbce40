<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>heliograph-storage-core</artifactId>
  <description>What all stores share: columnar pages, the Lucene page index, partitions, retention, memory budget</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-otlp</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-base</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-regex</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></dependency>
    <dependency><groupId>com.carrotsearch</groupId><artifactId>hppc</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The stores' tests evict to MemoryObjects. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

</project>
