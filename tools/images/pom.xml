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
  <artifactId>kvorum-images</artifactId>
  <name>Kvorum images</name>
  <description>Container images of the node and the operator, made without a container runtime</description>
  <properties><kvorum.main>dev.kvorum.images.Main</kvorum.main></properties>

  <dependencies>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-testkit</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.cloud.tools</groupId><artifactId>jib-core</artifactId><version>${jib.version}</version></dependency>
    <!-- For the SBOM. Jib uses it too, with the module for times, which must be of the same version. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><version>${jackson.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId></plugin></plugins></build>
</project>
