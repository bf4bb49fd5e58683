<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kvorum</groupId>
    <artifactId>kvorum</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>kvorum-client</artifactId>
  <name>Kvorum client</name>
  <description>The Java client, which sends each request to the home of its key</description>

  <properties>
    <!-- Applications need only Java 17. The tests start nodes, which need 25. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-dependencies</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- In a build on JDK 21 or newer, Vert.x adds Jackson 3, but uses it only if Jackson 2 is missing. -->
    <dependency>
      <groupId>io.vertx</groupId><artifactId>vertx-core</artifactId>
      <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-server</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-keys</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kvorum</groupId><artifactId>kvorum-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The POM that applications get has no parent and no test dependencies, so the client is published alone. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration><flattenMode>ossrh</flattenMode></configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./kvorum release. The jars get a directory of their own, because programs look for the only jar in target. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <configuration><outputDirectory>${project.build.directory}/release</outputDirectory></configuration>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <jarOutputDirectory>${project.build.directory}/release</jarOutputDirectory>
              <excludePackageNames>dev.kvorum.client.route,dev.kvorum.client.wire</excludePackageNames>
              <doclint>all,-missing</doclint>
              <detectJavaApiLink>false</detectJavaApiLink>
              <detectOfflineLinks>false</detectOfflineLinks>
              <notimestamp>true</notimestamp>
              <bottom>Apache-2.0</bottom>
              <quiet>true</quiet>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
