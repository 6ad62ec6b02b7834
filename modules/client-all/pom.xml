<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Built like the third-party modules, from existing classes and a descriptor. -->
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>thirdparty</artifactId>
    <version>0.8.0</version>
    <relativePath>../third-party/pom.xml</relativePath>
  </parent>

  <artifactId>concord-client-all</artifactId>
  <name>Concord client with its libraries</name>
  <description>The client with relocated copies of gRPC, Netty, protobuf and Guava, so an application can use any version of them</description>

  <properties>
    <thirdparty.module>concord.client</thirdparty.module>
    <relocate.from>${project.build.directory}/original</relocate.from>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-tls</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- Only for build order: the classes are copied from their build folders. -->
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>concord-client</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${relocate.from}</outputDirectory>
              <includes>com/google/**</includes>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.guava</groupId>
                  <artifactId>guava</artifactId>
                  <version>${guava.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.guava</groupId>
                  <artifactId>failureaccess</artifactId>
                  <version>${guava.failureaccess.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>gather</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- By content, since a class that is compiled again is mostly the same. -->
                <copy todir="${relocate.from}" overwrite="true">
                  <multirootfileset type="file" excludes="module-info.class,META-INF/LICENSE,META-INF/jpms.args">
                    <basedir file="../concord.client/target/classes"/>
                    <basedir file="../concord.proto/target/classes"/>
                    <basedir file="../third-party/grpc-api/target/classes"/>
                    <basedir file="../third-party/grpc-netty/target/classes"/>
                    <basedir file="../third-party/grpc-protobuf/target/classes"/>
                    <basedir file="../third-party/grpc-protobuf-lite/target/classes"/>
                    <basedir file="../third-party/grpc-stub/target/classes"/>
                    <basedir file="../third-party/protobuf/target/classes"/>
                    <different targetdir="${relocate.from}"/>
                  </multirootfileset>
                </copy>
                <copy file="../third-party/protobuf/LICENSE" tofile="${relocate.from}/META-INF/license/LICENSE.protobuf.txt"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
