<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.kvorum</groupId><artifactId>kvorum</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kvorum-autoscaler-sim</artifactId>
  <name>Kvorum autoscaler simulation</name>
  <description>The autoscaler on traces of traffic, beside an HPA and an oracle</description>

  <properties><kvorum.main>dev.kvorum.autoscalersim.Main</kvorum.main></properties>

  <dependencies>
    <!-- Only the package autoscale is used, which needs neither Quarkus nor a Kubernetes client. -->
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-operator</artifactId><version>${project.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-crds</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId></plugin></plugins></build>
</project>
