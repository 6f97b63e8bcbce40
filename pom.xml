<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.heliograph</groupId>
  <artifactId>heliograph</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Heliograph</name>
  <description>An OpenTelemetry backend: traces, metrics and logs, joined by trace ID.</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
  </licenses>

  <!-- In the order of the data path; ARCHITECTURE.md explains it. -->
  <modules>
    <module>testing/compiler</module>
    <module>proto</module>
    <module>otlp</module>
    <module>testing/testkit</module>
    <module>base</module>
    <module>ingest-log/core</module>
    <module>testing/kafka-brokers</module>
    <module>ingest-log/kafka</module>
    <module>storage/regex</module>
    <module>storage/core</module>
    <module>storage/consumer</module>
    <module>storage/cluster</module>
    <module>storage/object-store</module>
    <module>storage/archive</module>
    <module>otlp-receiver</module>
    <module>trace-store</module>
    <module>log-index</module>
    <module>metric-store</module>
    <module>profile-store</module>
    <module>storage/documents</module>
    <module>query/syntax</module>
    <module>query/templates</module>
    <module>query/promql</module>
    <module>query/traceql</module>
    <module>query/logql</module>
    <module>alerting/rules</module>
    <module>alerting/detection</module>
    <module>server/access</module>
    <module>query/service</module>
    <module>query/analysis</module>
    <module>query/gateway</module>
    <module>retention</module>
    <module>alerting/incidents</module>
    <module>alerting/runtime</module>
    <module>upgrade</module>
    <module>clients/query-client</module>
    <module>clients/cli</module>
    <module>server/app</module>
    <module>clients/demo</module>
    <module>clients/java</module>
    <module>testing/system</module>
    <module>bench</module>
    <module>evaluation</module>
    <module>packaging</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <armeria.version>1.43.1</armeria.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <errorprone.version>2.54.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <grpc.version>1.86.0</grpc.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- Only for libraries that need Jackson 2, such as Armeria and Kafka. -->
    <jackson2.version>2.23.1</jackson2.version>
    <junit.version>6.1.3</junit.version>
    <kafka.version>4.4.0</kafka.version>
    <lucene.version>10.6.1</lucene.version>
    <netty.version>4.2.22.Final</netty.version>
    <netty-tcnative.version>2.0.87.Final</netty-tcnative.version>
    <nullaway.version>0.14.4</nullaway.version>
    <opentelemetry.version>1.69.0</opentelemetry.version>
    <opentelemetry-instrumentation.version>2.34.0-alpha</opentelemetry-instrumentation.version>
    <opentelemetry-proto.version>1.12.0-alpha</opentelemetry-proto.version>
    <protobuf.version>4.37.1</protobuf.version>
    <protoc.version>4.37.1</protoc.version>
    <protoc-gen-grpc.version>1.86.0</protoc-gen-grpc.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- What every JVM of this project runs with, tests included. launcher/programs.sh explains Brotli. -->
    <jvm.options>--enable-native-access=ALL-UNNAMED -Dbrotli4j.library.path=none</jvm.options>
    <!--
      Test JVMs are short-lived: the optimizing compiler doubles their CPU time. The sizes avoid full collections
      during class loading. Huge pages are used where Linux offers them. Servers that tests start as processes
      still verify bytecode.
    -->
    <test.jvm.options>-ea -Xms1g -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+EnableDynamicAgentLoading -Djazzer.hooks=${jazzer.hooks}</test.jvm.options>
    <!-- Replaying a fuzzer's seeds needs no instrumentation, which would also slow all later tests of its JVM. -->
    <jazzer.hooks>false</jazzer.hooks>
    <!-- Test JVMs per module. Each loads and compiles the same classes, so only modules with long tests set 2. -->
    <test.forks>1</test.forks>
    <!-- JUnit tag expressions for unit tests and for *IT classes. Without the profile fast or slow, all tests run. -->
    <test.tags/>
    <it.tags/>
    <!-- The sources that Error Prone skips. The launcher sets it to check only some modules, or none. -->
    <errorprone.excluded>none</errorprone.excluded>
    <!-- Set by the profile coverage. -->
    <coverage.agent/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom-alpha</artifactId><version>${opentelemetry.version}-alpha</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson2.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${slf4j.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${aws-sdk.version}</version><type>pom</type><scope>import</scope></dependency>

      <!-- Pins a dependency of Kafka's client, whose own version has CVE-2026-59949. -->
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.17.1</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>com.carrotsearch</groupId><artifactId>hppc</artifactId><version>0.13.0</version></dependency>
      <!-- Pins a dependency of Kafka's brokers. -->
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.13</version></dependency>
      <dependency><groupId>com.google.cloud.tools</groupId><artifactId>jib-core</artifactId><version>0.28.4</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId><version>2.85.0</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>1.9</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <dependency><groupId>com.linecorp.armeria</groupId><artifactId>armeria</artifactId><version>${armeria.version}</version></dependency>
      <dependency><groupId>com.linecorp.armeria</groupId><artifactId>armeria-grpc</artifactId><version>${armeria.version}</version></dependency>
      <dependency><groupId>com.linecorp.armeria</groupId><artifactId>armeria-grpc-protocol</artifactId><version>${armeria.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>11.0</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>11.39.1</version></dependency>
      <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId><version>2.1.5</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>2.0.5</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp</artifactId><version>2.2.1</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${netty-tcnative.version}</version></dependency>
      <dependency><groupId>io.opentelemetry.instrumentation</groupId><artifactId>opentelemetry-logback-appender-1.0</artifactId><version>${opentelemetry-instrumentation.version}</version></dependency>
      <dependency><groupId>io.opentelemetry.instrumentation</groupId><artifactId>opentelemetry-runtime-telemetry</artifactId><version>${opentelemetry-instrumentation.version}</version></dependency>
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry-proto.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>13.5.0</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>9.2.1</version></dependency>
      <dependency><groupId>org.dmfs</groupId><artifactId>lib-recur</artifactId><version>0.17.1</version></dependency>
      <dependency><groupId>org.dmfs</groupId><artifactId>rfc5545-datetime</artifactId><version>0.3</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.2</version></dependency>

      <!-- S3MockTest pauses writes with a lock that only writes take. In 5.2, the check of a key takes it too. -->
      <dependency><groupId>com.adobe.testing</groupId><artifactId>s3mock</artifactId><version>5.0.0</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <!-- Tests run it on Netty; its other server needs JUnit 4. -->
      <dependency><groupId>no.nav.security</groupId><artifactId>mock-oauth2-server</artifactId><version>6.0.2</version><exclusions><exclusion><groupId>junit</groupId><artifactId>junit</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <!-- Modules depend on each other's test-jars: a build without tests must make them, too, if empty. -->
          <configuration>
            <skip>false</skip>
            <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <release>25</release>
            <parameters>true</parameters>
            <fork>false</fork>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- Without "path", because the manifest of cron-utils names a jar that is not beside it. -->
              <!-- Without "fallthrough", because protoc's code falls through. Error Prone checks that in ours. -->
              <arg>-Xlint:all,-fallthrough,-path,-processing,-serial,-classfile,-requires-automatic,-requires-transitive-automatic,-try</arg>
              <arg>-Werror</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-(test-)?sources/.*|${errorprone.excluded} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -Xep:AvoidValueSetter:OFF -Xep:MissingSummary:OFF -Xep:EqualsGetClass:OFF -Xep:StringSplitter:OFF -Xep:InlineMeSuggester:OFF -Xep:EmptyBlockTag:OFF -Xep:EscapedEntity:OFF -Xep:UnusedVariable:ERROR -Xep:UnusedMethod:ERROR -Xep:RemoveUnusedImports:ERROR</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
              <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${jvm.options} ${test.jvm.options} @{coverage.agent}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${test.tags}</groups>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>false</redirectTestOutputToFile>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${jvm.options} ${test.jvm.options} @{coverage.agent}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${it.tags}</groups>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/*/java/**/*.java</include></includes>
              <googleJavaFormat><version>${google-java-format.version}</version></googleJavaFormat>
            </java>
            <upToDateChecking><enabled>true</enabled></upToDateChecking>
          </configuration>
          <executions><execution><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <id>jdk</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven must run on JDK 25 or newer: use ./heliograph, which finds one, or set JAVA_HOME</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Maven 3.10 or newer is needed: use ./mvnw, which downloads it</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <!-- Zipkin's own page, which a browser test of the UI puts in front of a server. -->
          <execution>
            <id>zipkin-lens</id>
            <phase>pre-integration-test</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems><artifactItem><groupId>io.zipkin</groupId><artifactId>zipkin-lens</artifactId><version>3.6.1</version></artifactItem></artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <includes>zipkin-lens/**</includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What the launcher builds to run a program: the classes, without the checks that the tests make. -->
    <profile>
      <id>unchecked</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <!-- Apart from the checked classes, which Maven would take for up to date. -->
        <directory>${project.basedir}/target/unchecked</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>false</showWarnings>
                <compilerArgs combine.self="override"/>
                <annotationProcessorPaths combine.self="override"/>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- Loads Error Prone once per thread instead of twice per module. Needs -am with -pl. -->
    <profile>
      <id>warm-javac</id>
      <activation>
        <property><name>heliograph.warmJavac</name></property>
        <!-- In every module but testing/compiler itself. -->
        <file><missing>${basedir}/src/main/java/io/heliograph/compiler</missing></file>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
              <configuration><compilerId>warm-javac</compilerId></configuration>
              <dependencies>
                <dependency><groupId>io.heliograph</groupId><artifactId>heliograph-compiler</artifactId><version>${project.version}</version></dependency>
              </dependencies>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- The two tiers. Every test is in exactly one. -->
    <profile>
      <id>fast</id>
      <properties><test.tags>!slow</test.tags><it.tags>smoke</it.tags></properties>
      <!-- Starting another JVM would cost about as much as these tests. -->
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
              <configuration><forkCount>1</forkCount></configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
              <configuration><forkCount>2</forkCount></configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <id>slow</id>
      <properties><test.tags>slow</test.tags><it.tags>!smoke</it.tags></properties>
    </profile>
    <profile>
      <id>fuzzing</id>
      <activation><property><name>env.JAZZER_FUZZ</name></property></activation>
      <properties><jazzer.hooks>true</jazzer.hooks></properties>
    </profile>
    <!-- Skips the unit tests of the modules that "heliograph test" has not selected. -->
    <profile>
      <id>unselected</id>
      <activation>
        <property><name>heliograph.test.selected</name></property>
        <file><missing>${basedir}/target/selected</missing></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.16</version>
            <configuration>
              <propertyName>coverage.agent</propertyName>
              <excludes><exclude>io/heliograph/api/**</exclude></excludes>
            </configuration>
            <executions>
              <execution><id>agent</id><goals><goal>prepare-agent</goal></goals><configuration><includes><include>io.heliograph.*</include></includes></configuration></execution>
              <execution><id>report</id><goals><goal>report</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      PIT, for testing/runner/mutants.sh. No module inherits these dependencies. From 1.23, PIT needs a separate
      plugin for its history file.
    -->
    <profile>
      <id>mutants</id>
      <activation>
        <property><name>heliograph.mutants</name></property>
        <file><exists>${basedir}/testing/mutants.txt</exists></file>
      </activation>
      <dependencies>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-command-line</artifactId><version>1.22.1</version><scope>test</scope></dependency>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version><scope>test</scope></dependency>
        <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
