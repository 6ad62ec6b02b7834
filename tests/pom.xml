<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>concord-tests</artifactId>
  <packaging>pom</packaging>
  <name>Concord tests</name>
  <description>All that tests or measures the whole system; see README.md. None of it is published.</description>

  <modules>
    <module>lint</module>
    <module>system</module>
    <module>interop/etcd</module>
    <module>interop/node</module>
    <module>windows</module>
    <module>fuzz</module>
    <module>stress</module>
    <module>simulation</module>
    <module>reliability/agent</module>
    <module>reliability</module>
    <module>year</module>
    <module>bench</module>
    <module>bench/remote</module>
  </modules>

  <properties>
    <!-- Guava appears in gRPC's signatures and refers to annotations that are not on the path. -->
    <compiler.lint>all,-classfile</compiler.lint>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Builds the Spring sample from this checkout, for `.ci/run kubernetes`. -->
    <profile>
      <id>kubernetes</id>
      <modules>
        <module>../examples/spring-boot</module>
      </modules>
    </profile>
  </profiles>
</project>
