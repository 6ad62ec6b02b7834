<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>concord-interop</artifactId>
  <name>Concord interop</name>
  <description>The server under clients that are not ours, and under ours; on the class path, never in the image</description>

  <properties>
    <!-- Guava, which gRPC's signatures have in them, has annotations of Error Prone's on it. -->
    <compiler.lint>all,-classfile</compiler.lint>
    <tests.parallel>true</tests.parallel>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <test.jvm.args>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.util.logging.config.file=${project.basedir}/src/test/resources/logging.properties</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-web</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-raft</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Brings the transport of grpc-java, on which the clients that are not ours run as well. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The same with its libraries: its classes are read from its folder, by the test that needs
         them. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-client-all</artifactId>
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
    <!-- The commands that ask a server, which are tried here, where there are servers. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- What an application may have that uses gRPC by itself. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>old-libraries</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/old-libraries</outputDirectory>
              <silent>true</silent>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>3.25.8</version>
                </artifactItem>
                <artifactItem>
                  <groupId>io.grpc</groupId>
                  <artifactId>grpc-api</artifactId>
                  <version>1.60.0</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <useModulePath>false</useModulePath>
          <systemPropertyVariables>
            <concord.root>${maven.multiModuleProjectDirectory}</concord.root>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
