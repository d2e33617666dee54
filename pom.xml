<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>barnabas</groupId>
  <artifactId>barnabas</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <name>Barnabas</name>
  <description>A distributed, replicated commit log that speaks the Kafka protocol, built as an Akka cluster</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The time of all files in jars and packages, so that two builds of one commit are identical. It changes with
         each release: Java compares it to find out whether its class archive still matches the jars. -->
    <project.build.outputTimestamp>2027-01-09T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <scala.binary>2.13</scala.binary>
    <!-- Later versions of Akka and its modules are not yet under the Apache license. -->
    <akka.version>2.8.5</akka.version>
    <prometheus.version>1.10.0</prometheus.version>
    <akka-http.version>10.5.3</akka-http.version>
    <akka-management.version>1.4.0</akka-management.version>
    <kafka.version>4.4.0</kafka.version>
    <!-- Akka needs Jackson 2. So does json-schema-validator 2, unlike its version 3. -->
    <jackson.version>2.23.1</jackson.version>
    <avro.version>1.12.2</avro.version>
    <protobuf.version>4.37.1</protobuf.version>
    <wire.version>7.2.2</wire.version>
    <aws.version>2.61.10</aws.version>
    <lz4.version>1.17.1</lz4.version>
    <picocli.version>4.7.7</picocli.version>
    <logback.version>1.6.10</logback.version>
    <slf4j.version>2.0.20</slf4j.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- The test kit is compiled for applications with JUnit 5. -->
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- From 1.10 on, jqwik restricts how it may be used. -->
    <jqwik.version>1.9.3</jqwik.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jmh.version>1.37</jmh.version>
    <archunit.version>1.5.1</archunit.version>
    <pebble.version>4.2.2</pebble.version>
    <htmx.version>2.0.11</htmx.version>
    <uplot.version>1.6.30</uplot.version>
    <jsoup.version>1.24.1</jsoup.version>
    <selenium.version>4.55.0</selenium.version>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <class-archive.skip>false</class-archive.skip>
    <!-- The archive, the Debian package and the jars for applications. -->
    <packages.skip>false</packages.skip>
    <!-- Exists while the classes in target are those of the profile dev. -->
    <unchecked.mark>${project.build.directory}/unchecked</unchecked.mark>
    <unchecked.keep>false</unchecked.keep>
    <distribution>${project.build.directory}/barnabas</distribution>
    <package-files>${project.build.directory}/package</package-files>
    <!-- The jars of the Apache Kafka that tests and benchmarks start. -->
    <kafka-tools>${project.build.directory}/kafka-tools</kafka-tools>
    <!-- A tag says what a test needs. The default build runs tests that need nothing, and those that are 'quick'.
         src/test/run-all runs the others: see docs/CONTRIBUTING.md. -->
    <groups>quick | !(cluster | mutation | kafka | system | ecosystem | soak | bench)</groups>
    <tests.order>reversealphabetical</tests.order>
    <unit-tests.reports>${project.build.directory}/surefire-reports</unit-tests.reports>
    <it.reports>${project.build.directory}/failsafe-reports</it.reports>
    <unit-tests.skip>${maven.test.skip}</unit-tests.skip>
    <maven.test.skip>false</maven.test.skip>
    <!-- Processes that share the classes of unit tests. Many classes only wait while the simulation computes. -->
    <unit-tests.forks>4</unit-tests.forks>
    <kills>2</kills>
    <!-- For the processes that run tests, because they are short. Metaspace begins large, because each time that it
         grows, Java collects all garbage. The verification of bytecode would take a tenth of the processor time.
         The last two options turn off Java's warnings about Akka and the codecs. -->
    <test.jvm>-XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</test.jvm>
    <!-- Starts these processes, and removes what they leave behind. -->
    <jvm>${project.basedir}/src/test/bin/java</jvm>
    <!-- Heap of the processes that run the integration tests. They remember everything that was sent. -->
    <it.heap>512m</it.heap>
    <!-- For all tests and their brokers. Most run only for seconds, so the optimizing compiler would cost more time
         than it saves. Java collects garbage each time that the heap, the code cache or the metaspace has to grow, so
         these begin large. The profiles full and bench have Java's defaults, because their tests take longer. -->
    <short-lived.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m -XX:InitialRAMPercentage=12</short-lived.jvm>
    <it.jit>${short-lived.jvm}</it.jit>
    <unit-tests.jit>${it.jit}</unit-tests.jit>
    <!-- Test classes that run at the same time. They mostly wait for brokers. -->
    <it.forks>3</it.forks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-bom_${scala.binary}</artifactId>
        <version>${akka.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Akka and kafka-clients depend on 1.7. With that version, logback 1.5 is not found and nothing is logged. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- akka-management depends on older versions, and Akka does not start with mixed versions. -->
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-http-core_${scala.binary}</artifactId>
        <version>${akka-http.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-http_${scala.binary}</artifactId>
        <version>${akka-http.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-http-spray-json_${scala.binary}</artifactId>
        <version>${akka-http.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-parsing_${scala.binary}</artifactId>
        <version>${akka-http.version}</version>
      </dependency>
      <!-- Only durable distributed data needs LMDB and its twelve dependencies. Barnabas does not use it. -->
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-distributed-data_${scala.binary}</artifactId>
        <version>${akka.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.lmdbjava</groupId>
            <artifactId>lmdbjava</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The version that kafka-clients depends on trusts lengths in untrusted data (CVE-2026-106453). -->
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <!-- kafka-clients 4.4.0 names an older version than 4.3.2 does. -->
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>1.1.10.13</version>
      </dependency>
      <!-- It depends on an LZ4 library that is not maintained any more and reads out of bounds (CVE-2025-12183).
           kafka-clients depends on the successor, which has the same classes. -->
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-serialization-jackson_${scala.binary}</artifactId>
        <version>${akka.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.lz4</groupId>
            <artifactId>lz4-java</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-stream_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-slf4j_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-sharding-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-serialization-jackson_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-discovery_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-http_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-http-spray-json_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.lightbend.akka.management</groupId>
      <artifactId>akka-management_${scala.binary}</artifactId>
      <version>${akka-management.version}</version>
    </dependency>
    <dependency>
      <groupId>com.lightbend.akka.management</groupId>
      <artifactId>akka-management-cluster-http_${scala.binary}</artifactId>
      <version>${akka-management.version}</version>
    </dependency>
    <dependency>
      <groupId>com.lightbend.akka.management</groupId>
      <artifactId>akka-management-cluster-bootstrap_${scala.binary}</artifactId>
      <version>${akka-management.version}</version>
    </dependency>
    <!-- Not used by the code, but by the configuration for Kubernetes that came with 0.1.0. -->
    <dependency>
      <groupId>com.lightbend.akka.discovery</groupId>
      <artifactId>akka-discovery-kubernetes-api_${scala.binary}</artifactId>
      <version>${akka-management.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <!-- For the generated classes of the records in __consumer_offsets, and for the assignors of consumer groups. These
         need an API and one class of server-common. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-group-coordinator</artifactId>
      <version>${kafka.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-group-coordinator-api</artifactId>
      <version>${kafka.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- For the generated classes of the records in __transaction_state. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-transaction-coordinator</artifactId>
      <version>${kafka.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-server-common</artifactId>
      <version>${kafka.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- For regular expressions in subscriptions, which have the syntax of RE2 (KIP-848). -->
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
      <version>1.9</version>
    </dependency>
    <!-- For the tokens of OAuth. -->
    <dependency>
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>0.9.7</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
      <version>5.0.0</version>
    </dependency>
    <!-- For /metrics. The samples are computed at each request. -->
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <!-- For the latencies of barnabas bench. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>2.2.2</version>
    </dependency>
    <!-- For the console. Its pages are templates, and the broker serves all scripts from these jars. -->
    <dependency>
      <groupId>io.pebbletemplates</groupId>
      <artifactId>pebble</artifactId>
      <version>${pebble.version}</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>htmx.org</artifactId>
      <version>${htmx.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>${logback.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <!-- For the schema registry. Avro's files need the excluded libraries. -->
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>${avro.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Wire parses the text of Protobuf schemas. Its generators of code need the excluded libraries. -->
    <dependency>
      <groupId>com.squareup.wire</groupId>
      <artifactId>wire-schema-jvm</artifactId>
      <version>${wire.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.squareup.wire</groupId>
      <artifactId>wire-runtime-jvm</artifactId>
      <version>${wire.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.squareup.okio</groupId>
      <artifactId>okio-jvm</artifactId>
      <version>3.19.0</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-stdlib</artifactId>
      <version>2.5.0</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- For the descriptors and the records of Protobuf, and their JSON. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>${protobuf.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <version>${protobuf.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>2.15.0</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Checks records against a JSON Schema. YAML and the check of formats need the excluded libraries. -->
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>2.0.8</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Shows what has changed between two versions of a schema. -->
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <version>4.18</version>
    </dependency>
    <!-- For a bucket as the store of tiered topics. These jars come last, so that other classes are found sooner. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <version>${aws.version}</version>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Renews the credentials of a role, as in Kubernetes. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <version>${aws.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>apache5-client</artifactId>
      <version>${aws.version}</version>
    </dependency>
    <!-- For the extension of the test kit. Brokers do not have it. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs tests within the tests of the test kit's extension. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>${kafka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>${jqwik.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The database of the example in docs/guides/client.md. -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>3.55.0.0</version>
      <scope>test</scope>
    </dependency>
    <!-- For tests of the YAML files in deploy/. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
      <scope>test</scope>
    </dependency>
    <!-- For tests of the console's HTML. -->
    <dependency>
      <groupId>org.jsoup</groupId>
      <artifactId>jsoup</artifactId>
      <version>${jsoup.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For tests of the console in Chromium, if it is installed. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>${selenium.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>${awaitility.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- A file system in memory, which can ignore case as that of macOS does. -->
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <version>1.3.2</version>
      <scope>test</scope>
    </dependency>
    <!-- For benchmarks of single operations, which are in the folder of the tests. See the profile jmh. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-testkit_${scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>barnabas-${project.version}</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tool-versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <!-- Otherwise Java generates code for each string concatenation when it first runs, after every start. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>${palantir.version}</version>
            </palantirJavaFormat>
            <formatAnnotations/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <forkCount>${unit-tests.forks}</forkCount>
          <!-- This order happens to put the slow classes first. Otherwise the simulation would run last, and alone. -->
          <runOrder>${tests.order}</runOrder>
          <argLine>-Xmx768m ${test.jvm} ${unit-tests.jit}</argLine>
          <groups>${groups}</groups>
          <trimStackTrace>false</trimStackTrace>
          <!-- The output of a test class and its brokers goes to CLASS-output.txt, next to the report. The console
               shows only the results. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <reportsDirectory>${unit-tests.reports}</reportsDirectory>
          <skip>${unit-tests.skip}</skip>
          <systemPropertyVariables>
            <barnabas.maven>${maven.home}/bin/mvn</barnabas.maven>
            <barnabas.maven-repository>${settings.localRepository}</barnabas.maven-repository>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- Otherwise it would be the folder above that of the property jvm. -->
            <JAVA_HOME>${java.home}</JAVA_HOME>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <excludes>
            <exclude>barnabas/testkit/**</exclude>
          </excludes>
          <archive>
            <!-- These files would have the permissions of the checkout, which differ between two builds. -->
            <addMavenDescriptor>false</addMavenDescriptor>
            <manifest>
              <mainClass>barnabas.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
            </manifest>
            <manifestEntries>
              <Implementation-Title>Barnabas</Implementation-Title>
              <Implementation-Version>${project.version}</Implementation-Version>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <!-- Serializers import these files without registering them (rule R15). The classes are not needed. -->
            <id>built-in-protobuf-files</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <includes>google/type/*.proto</includes>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.api.grpc</groupId>
                  <artifactId>proto-google-common-protos</artifactId>
                  <version>2.85.0</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <!-- Other versions than ours, for KafkaVersionsTest. -->
            <id>other-kafka-clients</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/kafka-clients</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-clients</artifactId>
                  <version>3.9.2</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-clients</artifactId>
                  <version>4.3.2</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>distribution-lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${distribution}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes the list of the jars in the packages, see deploy/package/update-sbom. Not part of the build, because
             it takes longer than all packages together. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <configuration>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <outputDirectory>${package-files}</outputDirectory>
          <outputName>sbom.cdx</outputName>
          <includeProvidedScope>false</includeProvidedScope>
          <includeBomSerialNumber>false</includeBomSerialNumber>
          <skipAttach>true</skipAttach>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>deploy/package/archive.xml</descriptor>
              </descriptors>
              <skipAssembly>${packages.skip}</skipAssembly>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The Debian package. It contains the files of the archive, in the folders where Debian expects them. -->
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <deb>${project.build.directory}/barnabas_${project.version}_all.deb</deb>
              <skip>${packages.skip}</skip>
              <controlDir>${project.basedir}/deploy/debian</controlDir>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
              <!-- Jars are compressed already. -->
              <compression>none</compression>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/${project.build.finalName}.tar.gz</src>
                  <includes>*/bin/**,*/lib/**,*/sbom.cdx.json</includes>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/share/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/deploy/distribution/conf/logback.xml</src>
                  <conffile>true</conffile>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/node.conf</src>
                  <conffile>true</conffile>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/barnabas/conf</linkName>
                  <linkTarget>/etc/barnabas</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/barnabas</linkName>
                  <linkTarget>../share/barnabas/bin/barnabas</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/deploy/systemd/environment</src>
                  <conffile>true</conffile>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/barnabas</prefix>
                    <filemode>600</filemode>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/barnabas.service</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/barnabas.1.gz</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/man/man1</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/share/bash-completion/completions/barnabas</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/bash-completion/completions</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/share/zsh/vendor-completions/_barnabas</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/zsh/vendor-completions</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/deploy/package/copyright</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/deploy/package/README.Debian</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/CHANGELOG.md.gz</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/barnabas</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/deploy/package/lintian-overrides</src>
                  <dst>/usr/share/lintian/overrides/barnabas</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${package-files}/changelog.gz</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/barnabas</prefix>
                  </mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <!-- What the packages contain besides the distribution. The commands write their own manual. -->
            <id>package-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <target>
                <java classname="barnabas.cli.PackageFiles" classpathref="maven.runtime.classpath" fork="true" failonerror="true">
                  <jvmarg line="-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg value="${package-files}"/>
                  <arg value="${project.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                </java>
                <!-- Jars record permissions, which would otherwise follow from the umask of the build. -->
                <exec executable="chmod" osfamily="unix" failonerror="true">
                  <arg line="-R u=rwX,go=rX"/>
                  <arg value="${project.build.outputDirectory}"/>
                </exec>
                <gzip src="${project.basedir}/CHANGELOG.md" destfile="${package-files}/CHANGELOG.md.gz"/>
                <copy file="${project.basedir}/deploy/package/sbom.cdx.json" todir="${package-files}" overwrite="true">
                  <filterset>
                    <filter token="version" value="${project.version}"/>
                  </filterset>
                </copy>
                <!-- Commands that read the file, such as `cluster recover`, do not have the service's environment. -->
                <copy file="${project.basedir}/deploy/distribution/conf/node.conf" todir="${package-files}" overwrite="true">
                  <filterchain>
                    <replacestring from="# data-dir = &quot;./barnabas-data&quot;" to="data-dir = &quot;/var/lib/barnabas/data&quot;${line.separator}  data-dir = $${?BARNABAS_DATA_DIR}"/>
                  </filterchain>
                </copy>
                <copy file="${project.basedir}/deploy/systemd/barnabas.service" todir="${package-files}" overwrite="true">
                  <filterchain>
                    <replacestring from="/opt/barnabas" to="/usr/share/barnabas"/>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${distribution}">
                  <fileset dir="${project.basedir}/deploy/distribution"/>
                </copy>
                <chmod dir="${distribution}/bin" includes="*" perm="755"/>
                <!-- The name is the same for every version. The manifest of this jar lists the jars next to it. This comes
                     last, so if the jar is there, the distribution is complete. The class archive is only valid for the
                     file that it was made with, so an unchanged jar is not copied again. -->
                <copy file="${project.build.directory}/${project.build.finalName}.jar" tofile="${distribution}/lib/barnabas.jar"/>
                <!-- deploy/quickstart compares the time of this file with that of the sources. -->
                <touch file="${project.build.directory}/built"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- This must come after all steps that change the distribution's jars. It goes on beside the next steps. -->
            <id>begin-class-archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${class-archive.skip}</skip>
              <target>
                <exec executable="${distribution}/bin/archive-classes" osfamily="unix" spawn="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The parts of the code that applications use, each as a jar with its sources and its pom. -->
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <target>
                <macrodef name="library">
                  <attribute name="name"/>
                  <attribute name="module"/>
                  <attribute name="content"/>
                  <element name="resources" optional="true"/>
                  <sequential>
                    <jar destfile="${project.build.directory}/@{name}-${project.version}.jar" modificationtime="${project.build.outputTimestamp}">
                      <fileset dir="${project.build.outputDirectory}" includes="@{content}"/>
                      <resources/>
                      <manifest>
                        <attribute name="Implementation-Version" value="${project.version}"/>
                        <attribute name="Automatic-Module-Name" value="@{module}"/>
                      </manifest>
                    </jar>
                    <jar destfile="${project.build.directory}/@{name}-${project.version}-sources.jar" modificationtime="${project.build.outputTimestamp}">
                      <fileset dir="${project.build.sourceDirectory}" includes="@{content}"/>
                    </jar>
                    <copy file="${project.basedir}/deploy/libraries/@{name}.pom" tofile="${project.build.directory}/@{name}-${project.version}.pom" overwrite="true">
                      <filterset>
                        <filter token="group" value="${project.groupId}"/>
                        <filter token="version" value="${project.version}"/>
                        <filter token="scala" value="${scala.binary}"/>
                        <filter token="akka" value="${akka.version}"/>
                        <filter token="kafka" value="${kafka.version}"/>
                        <filter token="lz4" value="${lz4.version}"/>
                        <filter token="slf4j" value="${slf4j.version}"/>
                        <filter token="jspecify" value="${jspecify.version}"/>
                      </filterset>
                    </copy>
                  </sequential>
                </macrodef>
                <macrodef name="javadoc-jar">
                  <attribute name="name"/>
                  <attribute name="package"/>
                  <sequential>
                    <delete dir="${project.build.directory}/javadoc/@{name}"/>
                    <javadoc destdir="${project.build.directory}/javadoc/@{name}" packagenames="@{package}" sourcepath="${project.build.sourceDirectory}" classpathref="maven.compile.classpath" windowtitle="@{name} ${project.version}" encoding="UTF-8" locale="en" maxmemory="512m" failonerror="true">
                      <arg line="-quiet -notimestamp -Xdoclint:all,-missing -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC"/>
                    </javadoc>
                    <jar destfile="${project.build.directory}/@{name}-${project.version}-javadoc.jar" basedir="${project.build.directory}/javadoc/@{name}" modificationtime="${project.build.outputTimestamp}"/>
                  </sequential>
                </macrodef>
                <!-- The packages below these two are not part of the API. -->
                <javadoc-jar name="barnabas-client" package="barnabas.client"/>
                <javadoc-jar name="barnabas-testkit" package="barnabas.testkit"/>
                <library name="barnabas-client" module="barnabas.client" content="barnabas/client/**,barnabas/records/**,barnabas/model/**,reference.conf"/>
                <library name="barnabas-journal" module="barnabas.journal" content="barnabas/journal/**,barnabas/log/**"/>
                <delete dir="${project.build.directory}/testkit"/>
                <mkdir dir="${project.build.directory}/testkit"/>
                <!-- The test kit contains the broker. The checksum names the folder into which it is unpacked. -->
                <zip destfile="${project.build.directory}/testkit/distribution.zip" compress="false" filesonly="true" modificationtime="${project.build.outputTimestamp}">
                  <fileset dir="${distribution}" includes="bin/*,conf/*,lib/*.jar,lib/classlist"/>
                </zip>
                <checksum file="${project.build.directory}/testkit/distribution.zip" algorithm="SHA-256" fileext=".sha256" forceoverwrite="true"/>
                <library name="barnabas-testkit" module="barnabas.testkit" content="barnabas/testkit/**">
                  <resources>
                    <zipfileset dir="${project.build.directory}/testkit" prefix="barnabas/testkit"/>
                    <zipfileset file="${project.basedir}/LICENSE" fullpath="META-INF/LICENSE"/>
                    <zipfileset file="${project.basedir}/deploy/package/copyright" fullpath="META-INF/NOTICE"/>
                  </resources>
                </library>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>checksum</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <target>
                <checksum algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceoverwrite="true">
                  <fileset dir="${project.build.directory}" includes="${project.build.finalName}.tar.gz,barnabas_${project.version}_all.deb"/>
                </checksum>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Waits for the archive, or says why there is none. Without it, everything works but starts more slowly. -->
            <id>class-archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${class-archive.skip}</skip>
              <target>
                <exec executable="${distribution}/bin/archive-classes" osfamily="unix" failonerror="false"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The permission matrix and other tests compare with a broker of Apache Kafka. -->
            <id>kafka-tools</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <exec executable="${maven.home}/bin/mvn" failonerror="true">
                  <arg line="--batch-mode --quiet --file src/test/kafka-tools/pom.xml package"/>
                  <arg value="-Dkafka.version=${kafka.version}"/>
                  <arg value="-Dkafka-tools=${project.build.directory}/kafka-tools"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>client</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/barnabas-client-${project.version}.jar</file>
              <sources>${project.build.directory}/barnabas-client-${project.version}-sources.jar</sources>
              <javadoc>${project.build.directory}/barnabas-client-${project.version}-javadoc.jar</javadoc>
              <pomFile>${project.build.directory}/barnabas-client-${project.version}.pom</pomFile>
            </configuration>
          </execution>
          <execution>
            <id>journal</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/barnabas-journal-${project.version}.jar</file>
              <sources>${project.build.directory}/barnabas-journal-${project.version}-sources.jar</sources>
              <pomFile>${project.build.directory}/barnabas-journal-${project.version}.pom</pomFile>
            </configuration>
          </execution>
          <execution>
            <id>testkit</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/barnabas-testkit-${project.version}.jar</file>
              <sources>${project.build.directory}/barnabas-testkit-${project.version}-sources.jar</sources>
              <javadoc>${project.build.directory}/barnabas-testkit-${project.version}-javadoc.jar</javadoc>
              <pomFile>${project.build.directory}/barnabas-testkit-${project.version}.pom</pomFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>-Xmx${it.heap} ${test.jvm} ${it.jit}</argLine>
          <!-- Not the broker's jar, which lacks the test kit. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <forkCount>${it.forks}</forkCount>
          <!-- The slow classes first. -->
          <runOrder>${tests.order}</runOrder>
          <groups>${groups}</groups>
          <trimStackTrace>false</trimStackTrace>
          <!-- The output of a test class and its brokers goes to CLASS-output.txt, next to the report. The console
               shows only the results. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <reportsDirectory>${it.reports}</reportsDirectory>
          <systemPropertyVariables>
            <barnabas.distribution>${distribution}</barnabas.distribution>
            <barnabas.maven-repository>${settings.localRepository}</barnabas.maven-repository>
            <barnabas.kafka-tools>${kafka-tools}</barnabas.kafka-tools>
            <kills>${kills}</kills>
          </systemPropertyVariables>
          <!-- For brokers and commands that tests start. Most of them also run only for seconds. MaxRAM limits the heap
               of commands to 512 MiB. Unlike -Xmx, it leaves that of a broker as the test has set it. -->
          <environmentVariables>
            <JAVA_OPTS>-XX:MaxRAM=2g ${it.jit}</JAVA_OPTS>
            <JAVA_HOME>${java.home}</JAVA_HOME>
            <MAVEN_OPTS>-Xmx1g</MAVEN_OPTS>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>integration-tests</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Compiles all code once more, with the compiler's warnings, Error Prone and NullAway: mvn -Plint test-compile.
           LintersTest runs this beside the other tests, because it keeps only one processor busy. -->
      <id>lint</id>
      <properties>
        <unchecked.keep>true</unchecked.keep>
      </properties>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <arg>-Xlint:all,-processing,-serial,-classfile</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <!-- MixedMutabilityReturnType objects to a method that returns List.of() when it has nothing to collect. -->
                    <arg>-Xplugin:ErrorProne -XepOpt:NullAway:AnnotatedPackages=barnabas -Xep:NullAway:ERROR -Xep:StringSplitter:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:EqualsGetClass:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <!-- A test may be interrupted while it closes a resource. It ends then anyway. -->
                    <arg>-Xlint:-try</arg>
                    <arg>-Xplugin:ErrorProne -XepOpt:NullAway:AnnotatedPackages=barnabas -Xep:NullAway:OFF -Xep:StringSplitter:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:FutureReturnValueIgnored:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The short way to the result of a test, without packages: mvn -Pdev test -Dtest=NAME, or
           mvn -Pdev verify -Dit.test=NAME. -->
      <id>dev</id>
      <properties>
        <groups>!(soak | bench)</groups>
        <packages.skip>true</packages.skip>
        <!-- It takes longer than it saves in the few starts of one test. -->
        <class-archive.skip>true</class-archive.skip>
        <unchecked.keep>true</unchecked.keep>
        <unit-tests.forks>1</unit-tests.forks>
        <it.forks>1</it.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- Deletes the classes that use a changed one, so that they are compiled too. -->
                <id>outdated-classes</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <touch file="${unchecked.mark}" mkdirs="true" verbose="false"/>
                    <mkdir dir="${project.build.outputDirectory}"/>
                    <mkdir dir="${project.build.testOutputDirectory}"/>
                    <depend srcdir="${project.build.sourceDirectory}:${project.build.testSourceDirectory}" destdir="${project.build.outputDirectory}:${project.build.testOutputDirectory}" cache="${project.build.directory}/class-dependencies"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- With true, each change compiles all sources. -->
              <useIncrementalCompilation>false</useIncrementalCompilation>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The profile dev misses changed constants and deleted sources, so no other build uses its classes. -->
      <id>after-dev</id>
      <activation>
        <file>
          <exists>${basedir}/target/unchecked</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-classes</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${unchecked.keep}</skip>
                  <target>
                    <delete dir="${project.build.outputDirectory}"/>
                    <delete dir="${project.build.testOutputDirectory}"/>
                    <delete file="${unchecked.mark}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>one-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <unit-tests.skip>true</unit-tests.skip>
      </properties>
    </profile>
    <profile>
      <!-- Runs all tests of Barnabas itself, also the soaks, which take hours. -Dit.test=NAME selects one. -->
      <id>full</id>
      <properties>
        <groups>!(ecosystem | bench)</groups>
        <kills>10</kills>
        <!-- The name of the only release that is built. -->
        <releases.only>all</releases.only>
        <it.heap>2g</it.heap>
        <it.jit/>
        <!-- Some of these tests assert on times, so only one test class uses the machine at a time. -->
        <it.forks>1</it.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>releases</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <exec executable="${project.basedir}/src/test/releases/build" failonerror="true">
                      <arg value="${project.version}"/>
                      <arg value="${maven.home}/bin/mvn"/>
                      <arg value="${releases.only}"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
              <execution>
                <!-- The older share consumers. -->
                <id>other-kafka-versions</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <exec executable="${maven.home}/bin/mvn" failonerror="true">
                      <arg line="--batch-mode --quiet --file src/test/kafka-tools/pom.xml package -Dkafka.version=4.2.2"/>
                      <arg value="-Dkafka-tools=${project.build.directory}/kafka-4.2.2"/>
                    </exec>
                    <exec executable="${maven.home}/bin/mvn" failonerror="true">
                      <arg line="--batch-mode --quiet --file src/test/kafka-tools/pom.xml package -Dkafka.version=4.3.2"/>
                      <arg value="-Dkafka-tools=${project.build.directory}/kafka-4.3.2"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs other programs with Barnabas: mvn -Pecosystem verify, or one of them with -Dit.test=FlinkIT. -->
      <id>ecosystem</id>
      <properties>
        <groups>ecosystem</groups>
        <kafka-tools>${project.build.directory}/ecosystem/connect/lib</kafka-tools>
        <unit-tests.skip>true</unit-tests.skip>
        <!-- The test classes share three brokers. -->
        <it.forks>1</it.forks>
      </properties>
    </profile>
    <profile>
      <!-- Compares Barnabas with Apache Kafka: mvn -Pbench verify -Drow=NAME, see docs/internals/benchmarks.md. To measure again
           without a new build: mvn -o -Pbench antrun:run@compare. With -Dit.test=NAME, it runs that test with the tag
           'bench' instead. -->
      <id>bench</id>
      <properties>
        <groups>bench</groups>
        <unit-tests.skip>true</unit-tests.skip>
        <it.heap>2g</it.heap>
        <it.jit/>
        <it.forks>1</it.forks>
        <row>published</row>
        <pairs>5</pairs>
        <seconds>15</seconds>
        <warm>60</warm>
        <quiet>60</quiet>
        <contenders>BARNABAS,KAFKA,KAFKA_TUNED</contenders>
        <bench.results>${project.build.directory}/comparison</bench.results>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- -Dit.test overrides this. -->
              <excludes>
                <exclude>**/*</exclude>
              </excludes>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>compare</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target unless="it.test">
                    <java classname="barnabas.bench.Compare" classpathref="maven.test.classpath" fork="true" failonerror="true">
                      <jvmarg line="-Xmx512m -XX:+UseSerialGC"/>
                      <sysproperty key="barnabas.distribution" value="${distribution}"/>
                      <sysproperty key="barnabas.kafka-tools" value="${kafka-tools}"/>
                      <sysproperty key="java.io.tmpdir" value="${java.io.tmpdir}"/>
                      <sysproperty key="row" value="${row}"/>
                      <sysproperty key="pairs" value="${pairs}"/>
                      <sysproperty key="seconds" value="${seconds}"/>
                      <sysproperty key="warm" value="${warm}"/>
                      <sysproperty key="quiet" value="${quiet}"/>
                      <sysproperty key="contenders" value="${contenders}"/>
                      <sysproperty key="bench.results" value="${bench.results}"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Measures single operations: mvn -Pjmh process-test-classes -Djmh=LeaderBenchmark, see docs/internals/benchmarks.md. -->
      <id>jmh</id>
      <properties>
        <jmh>.*</jmh>
        <jmh.classes>${project.build.directory}/jmh-classes</jmh.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>jmh</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <mkdir dir="${jmh.classes}"/>
                    <!-- Compiles the benchmarks again, because the tests are compiled without JMH's annotation
                         processor. -->
                    <javac srcdir="src/test/java" includes="**/*Benchmark.java" sourcepath="" destdir="${jmh.classes}" classpathref="maven.test.classpath" includeantruntime="false" fork="true" release="${maven.compiler.release}" debug="true">
                      <compilerarg line="-processor org.openjdk.jmh.generators.BenchmarkProcessor"/>
                    </javac>
                    <java classname="org.openjdk.jmh.Main" fork="true" failonerror="true">
                      <classpath>
                        <pathelement location="${jmh.classes}"/>
                        <path refid="maven.test.classpath"/>
                      </classpath>
                      <arg line="${jmh}"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
