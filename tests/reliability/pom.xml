<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>concord-tests</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>concord-reliability</artifactId>
  <name>Concord reliability</name>
  <description>Tests a cluster under process, network, clock and disk faults; not in the image</description>

  <properties>
    <!-- Guava has annotations that are not on the module path; generated messages are Serializable. -->
    <compiler.lint>all,-classfile,-serial</compiler.lint>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>thirdparty-grpc-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>thirdparty-grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>thirdparty-grpc-stub</artifactId>
    </dependency>
    <!-- For build order: the tests run the image. -->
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
    <!-- Only copied to target/agent; this module must not use its classes. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-reliability-agent</artifactId>
      <version>${project.version}</version>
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
      <!-- The messages of the etcd port, which concord.etcd does not export. -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>${protobuf.plugin.version}</version>
        <configuration>
          <protocVersion>${protobuf.version}</protocVersion>
          <ignoreProjectDependencies>true</ignoreProjectDependencies>
          <sourceDirectories>
            <sourceDirectory>${maven.multiModuleProjectDirectory}/modules/concord.etcd/src/main/protobuf</sourceDirectory>
          </sourceDirectories>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Copies the module path to target/modules and the agent to target/agent. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>module-path</id>
            <phase>package</phase>
          </execution>
          <execution>
            <id>agent</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>concord-reliability-agent</includeArtifactIds>
              <outputDirectory>${project.build.directory}/agent</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
              <silent>true</silent>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Each test has its own network and waits half of the time. -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled=true
              junit.jupiter.execution.parallel.config.strategy=fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism=2
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For build order: beside the system tests, the members of a fault run get no processor. -->
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>ci</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.concord</groupId>
          <artifactId>concord-system-tests</artifactId>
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
      </dependencies>
    </profile>
  </profiles>
</project>
