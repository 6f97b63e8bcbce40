<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.heliograph</groupId><artifactId>heliograph</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>heliograph-system-tests</artifactId>
  <description>Tests of whole servers and clusters: crashes, upgrades, architecture; not shipped</description>

  <properties>
    <!-- Cluster tests mostly wait for heartbeats, leases and brokers. -->
    <test.forks>4</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-server</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-alerting</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-ingest-log</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-object-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-query-service</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-cli</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- For the simulated fleet, which needs no SDK. -->
    <dependency>
      <groupId>io.heliograph</groupId><artifactId>heliograph-demo</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <!-- ArchitectureTest holds a model of all classes, which fills a heap of 1 GB. -->
        <configuration><argLine>${jvm.options} ${test.jvm.options} -Xmx2g @{coverage.agent}</argLine></configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Maven builds and downloads what tests need even when it skips them. -->
    <profile>
      <id>brokers</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-kafka-brokers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>provider</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>no.nav.security</groupId><artifactId>mock-oauth2-server</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>duckdb</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><version>2.0.1.0</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
