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

  <artifactId>concord-interop</artifactId>
  <name>Concord interop</name>
  <description>Class-path tests of the server with Concord's client and third-party clients; not in the image</description>

  <properties>
    <!-- Guava appears in gRPC's signatures and refers to annotations that are not on the path. -->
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
    <!-- Includes the grpc-java transport, which the third-party clients also use. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The relocated client. Its test reads the classes from their build folder. -->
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
    <!-- The remote commands are tested here, because they need a server. -->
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
      <!-- Libraries that an application with its own gRPC may have. -->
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
