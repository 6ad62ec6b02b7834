<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>concord-core</artifactId>
  <name>Concord core</name>
  <description>The store's API, its state machine and the in-memory engine</description>

  <properties>
    <forkCount>2</forkCount>
    <!-- Tests read the log, compile classes, and store the dates of SQL. -->
    <test.jvm.args>--add-modules java.logging,java.compiler,java.sql --add-reads concord.core=java.logging,java.compiler</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>thirdparty-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.concord</groupId>
      <artifactId>thirdparty-re2j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- Without it, an application's compiler warns of the @GuardedBy in the API's classes. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>--add-modules</arg>
                <arg>java.logging,java.compiler</arg>
                <arg>--add-reads</arg>
                <arg>concord.core=java.logging,java.compiler</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>pit</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <executions>
              <execution>
                <id>queues</id>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <reportsDirectory>${project.build.directory}/pit/queues</reportsDirectory>
                  <targetClasses>
                    <glob>concord.core.hold.*</glob>
                    <glob>concord.core.recipe.Queue*</glob>
                    <glob>concord.core.recipe.KeptPlace*</glob>
                    <glob>concord.core.recipe.SharedQueue*</glob>
                    <glob>concord.core.recipe.Waiter*</glob>
                    <glob>concord.core.watch.*</glob>
                  </targetClasses>
                  <targetTests>
                    <glob>concord.core.hold.*Test</glob>
                    <glob>concord.core.recipe.Queue*Test</glob>
                    <glob>concord.core.recipe.Waiter*Test</glob>
                    <glob>concord.core.watch.CatchingUpTest</glob>
                    <glob>concord.core.watch.FailuresTest</glob>
                    <glob>concord.core.watch.WatchDispatcherTest</glob>
                  </targetTests>
                </configuration>
              </execution>
              <execution>
                <id>machine</id>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <reportsDirectory>${project.build.directory}/pit/machine</reportsDirectory>
                  <targetClasses>
                    <glob>concord.core.machine.*</glob>
                  </targetClasses>
                  <targetTests>
                    <glob>concord.core.machine.*Test</glob>
                  </targetTests>
                  <excludedTestClasses>
                    <glob>*DamageTest</glob>
                    <glob>*OldEntriesTest</glob>
                    <glob>*RawJsonTest</glob>
                    <glob>*ReadersTest</glob>
                    <glob>*ScenariosTest</glob>
                    <glob>*SkippedRevisionsTest</glob>
                  </excludedTestClasses>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
