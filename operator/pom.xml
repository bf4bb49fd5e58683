<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.kvorum</groupId><artifactId>kvorum</artifactId><version>${revision}</version></parent>
  <artifactId>kvorum-operator</artifactId>
  <name>Kvorum operator</name>
  <description>Turns a KVCluster into running nodes: observe, plan, act</description>

  <properties>
    <!-- Quarkus brings its own JUnit, and reaches into java.lang. -->
    <kvorum.test.jvm>${kvorum.test.brief} -XX:+EnableDynamicAgentLoading --add-opens java.base/java.lang=ALL-UNNAMED -Djava.util.logging.manager=org.jboss.logmanager.LogManager</kvorum.test.jvm>
  </properties>

  <dependencyManagement><dependencies>
      <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-info-deployment-spi</artifactId><version>${quarkus-info-spi.version}</version></dependency>
      <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-info-runtime-spi</artifactId><version>${quarkus-info-spi.version}</version></dependency>
      <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-bom</artifactId><version>${quarkus.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.quarkiverse.operatorsdk</groupId><artifactId>quarkus-operator-sdk-bom</artifactId><version>${qosdk.version}</version><type>pom</type><scope>import</scope></dependency>
  </dependencies></dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-crds</artifactId></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-keys</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>io.quarkiverse.operatorsdk</groupId><artifactId>quarkus-operator-sdk</artifactId><exclusions><exclusion><groupId>io.quarkiverse.operatorsdk</groupId><artifactId>quarkus-operator-sdk-helm</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-smallrye-health</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-server-mock</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build><plugins>
    <plugin>
      <groupId>io.quarkus</groupId><artifactId>quarkus-maven-plugin</artifactId><version>${quarkus.version}</version><extensions>true</extensions>
      <executions><execution><goals><goal>build</goal></goals></execution></executions>
    </plugin>
  </plugins></build>
</project>
