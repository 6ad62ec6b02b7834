<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.concord</groupId>
  <artifactId>concord</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>

  <name>Concord</name>
  <description>A strongly consistent key-value store for the JVM, embedded or as a server</description>
  <inceptionYear>2025</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <!-- The libraries. The profile `everything` lists the other modules. -->
  <modules>
    <module>modules/bom</module>
    <module>modules/third-party</module>
    <module>modules/concord.core</module>
    <module>modules/concord.tls</module>
    <module>modules/concord.json</module>
    <module>modules/concord.testkit</module>
    <module>tests/checks</module>
    <module>modules/concord.raft</module>
    <module>modules/concord.proto</module>
    <module>modules/concord.client</module>
    <module>modules/concord.web</module>
    <module>modules/concord.telemetry</module>
    <module>modules/concord.audit</module>
    <module>modules/concord.multicast</module>
    <module>modules/concord.etcd</module>
    <module>modules/concord.console</module>
    <module>modules/concord.shedlock</module>
    <module>modules/concord.openfeature</module>
    <module>modules/client-all</module>
    <module>modules/spring-boot-starter</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The folder of the LICENSE file that goes into each jar. -->
    <license.directory>${maven.multiModuleProjectDirectory}</license.directory>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed time for jar entries makes the jars reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Libraries -->
    <helidon.version>4.5.0</helidon.version>
    <ratis.version>3.3.1</ratis.version>
    <!-- It runs in the state machine, so members of two releases must match alike. -->
    <!-- Part of the command format: 1.9 matches other keys, as with (?i)\p{Ll}. -->
    <re2j.version>1.8</re2j.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <!-- The version that bcrypt needs. -->
    <bcrypt.bytes.version>1.5.0</bcrypt.bytes.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <!-- The official OTLP messages, for a test. -->
    <opentelemetry.proto.version>1.12.0-alpha</opentelemetry.proto.version>
    <simpleclient.version>0.16.0</simpleclient.version>
    <swagger-ui.version>5.36.0</swagger-ui.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Generated code needs a runtime that is as new, and an application may bring its own. -->
    <protoc.version>4.31.1</protoc.version>
    <!-- Also in concord-web's LibraryCheck. -->
    <grpc.version>1.86.0</grpc.version>
    <!-- The version that grpc-core needs. -->
    <client.netty.version>4.2.22.Final</client.netty.version>
    <perfmark.version>0.27.0</perfmark.version>
    <ratis.thirdparty.version>1.1.2</ratis.thirdparty.version>
    <jackson.version>2.23.1</jackson.version>
    <openfeature.version>1.23.0</openfeature.version>
    <shedlock.version>7.12.0</shedlock.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- tests/bench/ only -->
    <jmh.version>1.37</jmh.version>
    <jcstress.version>0.16</jcstress.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jraft.version>1.4.1</jraft.version>
    <jetcd.version>0.8.7</jetcd.version>
    <!-- The version that jetcd needs. -->
    <grpc.netty.version>1.82.0</grpc.netty.version>
    <snakeyaml.engine.version>3.2</snakeyaml.engine.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- Relocates classes; at build time only. -->
    <jarjar.version>1.18.1</jarjar.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- Helidon's own 33.3.1 has no module descriptor. -->
    <guava.version>33.8.0-jre</guava.version>
    <guava.failureaccess.version>1.0.3</guava.failureaccess.version>
    <junit.version>6.1.3</junit.version>

    <!-- Checks -->
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google.java.format.version>2.0.0</google.java.format.version>

    <!-- Maven plugins -->
    <antrun.plugin.version>3.2.0</antrun.plugin.version>
    <clean.plugin.version>3.5.0</clean.plugin.version>
    <compiler.plugin.version>3.16.0</compiler.plugin.version>
    <cyclonedx.plugin.version>2.9.3</cyclonedx.plugin.version>
    <dependency.plugin.version>3.11.0</dependency.plugin.version>
    <deploy.plugin.version>3.2.0</deploy.plugin.version>
    <enforcer.plugin.version>3.8.0</enforcer.plugin.version>
    <exec.plugin.version>3.8.1</exec.plugin.version>
    <install.plugin.version>3.2.0</install.plugin.version>
    <jacoco.plugin.version>0.8.16</jacoco.plugin.version>
    <jar.plugin.version>3.5.1</jar.plugin.version>
    <javadoc.plugin.version>3.12.0</javadoc.plugin.version>
    <pitest.plugin.version>1.30.2</pitest.plugin.version>
    <pitest.junit.version>1.2.3</pitest.junit.version>
    <protobuf.plugin.version>5.1.14</protobuf.plugin.version>
    <resources.plugin.version>3.5.0</resources.plugin.version>
    <source.plugin.version>3.5.0</source.plugin.version>
    <spotless.plugin.version>3.12.0</spotless.plugin.version>
    <surefire.plugin.version>3.7.0</surefire.plugin.version>

    <!-- A module may override these: options of the test JVM, annotation processing. -->
    <test.jvm.args>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.args>
    <!-- Tests are over before a second compiler or collector has paid for itself. -->
    <test.jvm>-XX:-UseBASE64Intrinsics -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+EnableDynamicAgentLoading -Djava.util.logging.config.file=${maven.multiModuleProjectDirectory}/tests/logging.properties</test.jvm>
    <!-- The same holds for their servers' warm-up. FirstStepsIT runs a cluster without these options. -->
    <test.image.jvm>-ea:concord... -ea:org.apache.ratis.server... -XX:TieredStopAtLevel=1 -XX:-VerifySharedSpaces -Dconcord.warm-up=false</test.image.jvm>
    <!-- Slow tests have the tag `long`; those that need root, Linux or other programs, `system`. -->
    <tests.groups/>
    <tests.excluded>long | system</tests.excluded>
    <!-- The same for the tests of an image, `…IT`, of which `./build test` runs the one with the tag `smoke`. -->
    <tests.image.groups>${tests.groups}</tests.image.groups>
    <!-- What a test prints goes to a file in target/surefire-reports or target/failsafe-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Failsafe alone would ignore -DskipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- Skips the sources and javadoc that are built only because Maven Central asks for them. -->
    <central.skip>true</central.skip>
    <!-- Tests of one module that take longer hang. They fail, with a thread dump among the reports. -->
    <tests.seconds>1500</tests.seconds>
    <!-- `true` where tests mostly wait, for members or for time: their classes run side by side. -->
    <tests.parallel>false</tests.parallel>
    <!-- The lock-free parts race for a minute or more. -->
    <stress.skip>true</stress.skip>
    <!-- The starter's tests run a second time, with Spring Boot 3. -->
    <boot3.skip>true</boot3.skip>
    <!-- `true` updates the golden files. The lists of the public API only grow. -->
    <golden.update>false</golden.update>
    <compiler.lint>all</compiler.lint>
    <compiler.proc>none</compiler.proc>
    <!-- Filled in by JaCoCo; empty when it is skipped. -->
    <jacoco.agent/>
    <!-- Coverage is measured when it is asked for: -Djacoco.skip=false. -->
    <jacoco.skip>true</jacoco.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!--
        gRPC and protobuf arrive as automatic modules, which jlink refuses. Modules depend on
        the repackaged ones. The exclusions come before Helidon's BOM, because the first one wins.
      -->
      <dependency>
        <groupId>io.helidon.webserver</groupId>
        <artifactId>helidon-webserver-grpc</artifactId>
        <version>${helidon.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.grpc</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.protobuf</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <!-- Annotations for Helidon's own build. -->
          <exclusion>
            <groupId>io.helidon.config.metadata</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <!-- Concord's own artifacts, through the BOM that applications use. -->
      <dependency>
        <groupId>dev.concord</groupId>
        <artifactId>concord-bom</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>dev.concord</groupId>
        <artifactId>concord-checks</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- Libraries -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-jdk14</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jcstress</groupId>
        <artifactId>jcstress-core</artifactId>
        <version>${jcstress.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2-mvstore</artifactId>
        <version>2.6.260</version>
      </dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId>
        <artifactId>jraft-core</artifactId>
        <version>${jraft.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-grpc</artifactId>
        <version>${jetcd.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.vertx</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-netty</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-netty-shaded</artifactId>
        <version>${grpc.netty.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml.engine.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
        <exclusions>
          <!-- Annotations, and an empty jar that is no module. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>listenablefuture</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.j2objc</groupId>
            <artifactId>j2objc-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>failureaccess</artifactId>
        <version>${guava.failureaccess.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.helidon</groupId>
        <artifactId>helidon-bom</artifactId>
        <version>${helidon.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${license.directory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>${install.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency.plugin.version}</version>
          <executions>
            <!-- Copies all modular jars into one folder, for jlink or for a module path. -->
            <execution>
              <id>module-path</id>
              <phase>none</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/modules</outputDirectory>
                <!-- A new version then replaces the old file. -->
                <stripVersion>true</stripVersion>
                <overWriteReleases>true</overWriteReleases>
                <overWriteSnapshots>true</overWriteSnapshots>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar.plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>${enforcer.plugin.version}</version>
          <executions>
            <execution>
              <id>tools</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireJavaVersion>
                    <version>[25,)</version>
                    <message>Concord is built with JDK 25 or newer. ./build finds one and calls Maven with it.</message>
                  </requireJavaVersion>
                  <requireMavenVersion>
                    <version>[3.10,)</version>
                  </requireMavenVersion>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler.plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <proc>${compiler.proc}</proc>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:${compiler.lint}</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.plugin.version}</version>
          <configuration>
            <!-- @{...} is read when the tests start, after JaCoCo has put its agent there. -->
            <argLine>@{jacoco.agent} ${test.jvm} ${test.jvm.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>${tests.seconds}</forkedProcessTimeoutInSeconds>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <systemPropertyVariables>
              <project.root>${maven.multiModuleProjectDirectory}</project.root>
              <golden.update>${golden.update}</golden.update>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled=${tests.parallel}
                junit.jupiter.execution.parallel.mode.classes.default=concurrent
                junit.jupiter.execution.parallel.config.strategy=fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism=4
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.plugin.version}</version>
          <configuration>
            <argLine>@{jacoco.agent} ${test.jvm} ${test.jvm.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>${tests.seconds}</forkedProcessTimeoutInSeconds>
            <groups>${tests.image.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <systemPropertyVariables>
              <project.root>${maven.multiModuleProjectDirectory}</project.root>
              <golden.update>${golden.update}</golden.update>
            </systemPropertyVariables>
            <environmentVariables>
              <CONCORD_JAVA_OPTS>${test.image.jvm}</CONCORD_JAVA_OPTS>
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.jacoco</groupId>
          <artifactId>jacoco-maven-plugin</artifactId>
          <version>${jacoco.plugin.version}</version>
          <configuration>
            <propertyName>jacoco.agent</propertyName>
          </configuration>
          <executions>
            <execution>
              <id>agent</id>
              <goals>
                <goal>prepare-agent</goal>
              </goals>
            </execution>
            <execution>
              <id>report</id>
              <phase>verify</phase>
              <goals>
                <goal>report</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>${source.plugin.version}</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${javadoc.plugin.version}</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <notimestamp>true</notimestamp>
            <additionalJOptions>-J-XX:TieredStopAtLevel=1,-J-XX:+UseSerialGC</additionalJOptions>
            <quiet>true</quiet>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.plugin.version}</version>
          <configuration>
            <lineEndings>UNIX</lineEndings>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google.java.format.version}</version>
                <style>AOSP</style>
              </googleJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>everything</id>
      <activation>
        <property>
          <name>!libraries</name>
        </property>
      </activation>
      <modules>
        <module>modules/concord.cli</module>
        <module>jlink</module>
        <module>tests</module>
        <module>examples/coordination</module>
        <module>examples/embedded</module>
        <module>examples/jdbc-discovery</module>
        <module>examples/packages</module>
        <module>examples/partitions</module>
      </modules>
    </profile>
    <!-- Only what an application needs, without tests: `./build install -Dlibraries`. -->
    <profile>
      <id>libraries</id>
      <activation>
        <property>
          <name>libraries</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <!-- Adds the javadoc jars. -->
    <profile>
      <id>release</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
    </profile>
    <!-- For scripts/release, together with `release`. -->
    <profile>
      <id>central</id>
      <properties>
        <central.skip>false</central.skip>
      </properties>
      <build>
        <plugins>
          <!-- Generated code has faulty comments. `release` alone checks all others. -->
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <doclint>none</doclint>
              <failOnWarnings>false</failOnWarnings>
            </configuration>
          </plugin>
          <!-- Lists a jar's dependencies. JarSboms then adds the repackaged libraries. -->
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>${cyclonedx.plugin.version}</version>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <schemaVersion>1.6</schemaVersion>
                  <outputFormat>json</outputFormat>
                  <includeProvidedScope>false</includeProvidedScope>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The tests and checks that `./build verify` leaves out: `./build verify -Plong`. -->
    <profile>
      <id>long</id>
      <properties>
        <tests.groups>long | system</tests.groups>
        <tests.excluded/>
        <stress.skip>false</stress.skip>
        <boot3.skip>false</boot3.skip>
        <tests.seconds>3600</tests.seconds>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <maven.source.skip>true</maven.source.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <!-- Writes down each module's class path, for tests/lint/run. -->
    <profile>
      <id>lint</id>
      <activation>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>lint</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <outputFile>${project.build.directory}/classpath</outputFile>
                  <includeTypes>jar</includeTypes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For `./build test MODULE`, which names a test file of that module. The others only compile their sources. -->
    <profile>
      <id>below</id>
      <activation>
        <property>
          <name>tested.file</name>
        </property>
        <file>
          <missing>${basedir}/${tested.file}</missing>
        </file>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <!-- Mutation tests of the classes that core and raft list: `./build -Ppit -pl modules/concord.raft -am verify`. -->
    <profile>
      <id>pit</id>
      <properties>
        <skipTests>true</skipTests>
        <maven.source.skip>true</maven.source.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-maven</artifactId>
              <version>${pitest.plugin.version}</version>
              <dependencies>
                <dependency>
                  <groupId>org.pitest</groupId>
                  <artifactId>pitest-junit5-plugin</artifactId>
                  <version>${pitest.junit.version}</version>
                </dependency>
              </dependencies>
              <configuration>
                <skipTests>false</skipTests>
                <parseSurefireConfig>false</parseSurefireConfig>
                <parseSurefireArgLine>false</parseSurefireArgLine>
                <argLine>-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Dseed=1 -Dseeds=2 -Dwait.seconds=1</argLine>
                <excludedGroups>system</excludedGroups>
                <threads>2</threads>
                <outputFormats>CSV,HTML</outputFormats>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- No source jars and no format check: `./build -Dquick package`. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <maven.source.skip>true</maven.source.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
  </profiles>
</project>
