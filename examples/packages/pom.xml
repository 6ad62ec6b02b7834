<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>example-packages</artifactId>
  <name>Example: package index</name>
  <description>Loads the Debian package index, and proves that a crash loses none of it</description>

  <properties>
    <java.release>${build.release}</java.release>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- Set by ./crash-test. Empty means a sample, few kills and a new seed. -->
    <packages/>
    <kills/>
    <seed/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-raft</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- For build order: the test kills a server that runs from the image. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-image</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The module path of the program: target/classes and target/modules. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>module-path</id>
            <phase>package</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <packages>${packages}</packages>
            <kills>${kills}</kills>
            <seed>${seed}</seed>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
