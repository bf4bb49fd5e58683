<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kvorum</groupId>
    <artifactId>kvorum</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kvorum-server</artifactId>
  <name>Kvorum node</name>
  <description>The process of a node: event loops, doors to clients and operators, links to other nodes</description>
  <properties><kvorum.main>dev.kvorum.server.Main</kvorum.main></properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-dependencies</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-core</artifactId></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-storage</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-backup</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-lua</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-keys</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- In a build on JDK 21 or newer, Vert.x adds Jackson 3, but uses it only if Jackson 2 is missing. -->
    <dependency>
      <groupId>io.vertx</groupId><artifactId>vertx-core</artifactId>
      <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-micrometer-metrics</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <!-- BoringSSL. Without the exclusions, each library would bring those of all other systems. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId></dependency>
    <dependency>
      <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-aarch_64</classifier>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId></plugin></plugins></build>
</project>
