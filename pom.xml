<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.turtlelab</groupId>
  <artifactId>turtlelab</artifactId>
  <version>0.3.0</version>
  <packaging>pom</packaging>
  <name>Turtle Lab</name>
  <description>Every version and every plugin once; modules only add dependencies.</description>

  <modules>
    <module>common/api</module>
    <module>common</module>
    <module>node</module>
    <module>labctl/checker</module>
    <module>labctl/classroom</module>
    <module>labctl/drivers</module>
    <module>labctl/etcdctl</module>
    <module>labctl/junit</module>
    <module>labctl</module>
    <module>features</module>
  </modules>

  <properties>
    <!-- Tests are short-lived and have few CPUs: C2 and a parallel GC would cost a quarter of their
         time. Use -Dtest.java= for long simulations. -->
    <test.java>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m</test.java>
    <test.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.access>
    <!-- H2 asserts on a chunk's metadata before our checksum is compared. A node runs without -ea. -->
    <test.assertions>-da:org.h2.mvstore.Chunk</test.assertions>
    <!-- A test that hangs is interrupted and fails, after all threads have been printed. -->
    <test.limit>15m</test.limit>
    <test.deadline>-Djunit.jupiter.execution.timeout.default=${test.limit} -Djunit.jupiter.execution.timeout.threaddump.enabled=true</test.deadline>
    <!-- Forks for unit tests (*Test) and integration tests (*IT). A fork takes seconds to start, so
         only large modules have more. ClusterSlot limits the clusters of all forks. -->
    <test.processes>1</test.processes>
    <it.processes>1</it.processes>
    <!-- Long tests have one of these tags (LongTags, and two of Gherkin), and are excluded. -->
    <test.long.downloads>etcd-3.5,kubernetes,manual</test.long.downloads>
    <test.long.scenarios>thorough,in-a-browser</test.long.scenarios>
    <test.long>extended,load,mutation,etcd,${test.long.downloads},${test.long.scenarios}</test.long>
    <!-- A plain build runs the unit tests and the core features. The profiles below select others,
         and BuildSummary fails a build that has run less than its scope. -->
    <test.scope>CORE</test.scope>
    <it.classes>CoreFeaturesIT</it.classes>
    <it.classes.all>*IT,!CoreFeaturesIT</it.classes.all>
    <it.excludedTags>${test.long}</it.excludedTags>
    <test.names/>
    <it.names/>
    <test.names.none>true</test.names.none>
    <!-- Tests run sequentially, except for mostly idle methods marked as concurrent. -->
    <test.junit>
      junit.jupiter.execution.parallel.enabled = true
      junit.jupiter.execution.parallel.mode.default = same_thread
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism = 4
      junit.jupiter.extensions.autodetection.enabled = true
      junit.jupiter.tempdir.factory.default = turtlelab.common.fixture.FailureLogs$Folders
    </test.junit>
    <!-- Output goes to target/*-reports; a failure shows its end (FailureLogs). -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <maven.test.skip>false</maven.test.skip>
    <skipTests>${maven.test.skip}</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- A test that is selected by name exists in one module only, and -am builds others.
         TestNameCheck refuses a name that exists in none. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-20T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- The versions of libraries and tools, in alphabetical order. -->
    <archunit.version>1.4.1</archunit.version>
    <assertj.version>3.27.6</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <axe.version>4.10.1</axe.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commonmark.version>0.33.0</commonmark.version>
    <cucumber.version>7.31.0</cucumber.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <errorprone.version>2.50.0</errorprone.version>
    <grpc.version>1.85.1</grpc.version>
    <h2.version>2.4.240</h2.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <httpcore.version>5.4.4</httpcore.version>
    <jackson.version>2.23.0</jackson.version>
    <javalin.version>7.3.0</javalin.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jetty.version>12.1.15</jetty.version>
    <jspecify.version>1.0.0</jspecify.version>
    <junit.version>5.13.4</junit.version>
    <junit4.version>4.13.2</junit4.version>
    <netty.version>4.2.21.Final</netty.version>
    <nimbus.version>10.10</nimbus.version>
    <nullaway.version>0.13.8</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.8.0</prometheus.version>
    <protobuf.version>3.25.8</protobuf.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <serenity.version>4.3.4</serenity.version>
    <slf4j.version>2.0.18</slf4j.version>
    <snakeyaml.version>2.5</snakeyaml.version>
    <vertx.version>5.1.2</vertx.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.eclipse.jetty</groupId>
        <artifactId>jetty-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.eclipse.jetty.ee10</groupId>
        <artifactId>jetty-ee10-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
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
        <groupId>io.cucumber</groupId>
        <artifactId>cucumber-bom</artifactId>
        <version>${cucumber.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>common</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>etcdctl</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>etcdctl</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>drivers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>checker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>classroom</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>labctl</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.javalin</groupId>
        <artifactId>javalin</artifactId>
        <version>${javalin.version}</version>
      </dependency>
      <dependency>
        <groupId>org.turtlelab</groupId>
        <artifactId>api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <!-- A real etcd client, in tests only. -->
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <!-- jetcd-core's transport; it needs Netty 4.2, and gRPC runs on that too. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2-mvstore</artifactId>
        <version>${h2.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-core</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>dnsjava</groupId>
        <artifactId>dnsjava</artifactId>
        <version>${dnsjava.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nayuki</groupId>
        <artifactId>qrcodegen</artifactId>
        <version>${qrcodegen.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>net.serenity-bdd</groupId>
        <artifactId>serenity-core</artifactId>
        <version>${serenity.version}</version>
      </dependency>
      <dependency>
        <groupId>net.serenity-bdd</groupId>
        <artifactId>serenity-screenplay</artifactId>
        <version>${serenity.version}</version>
      </dependency>
      <dependency>
        <groupId>net.serenity-bdd</groupId>
        <artifactId>serenity-cucumber</artifactId>
        <version>${serenity.version}</version>
      </dependency>
      <dependency>
        <groupId>net.serenity-bdd</groupId>
        <artifactId>serenity-reports</artifactId>
        <version>${serenity.version}</version>
      </dependency>
      <!-- serenity-cucumber needs org.junit.runners for Scenario Outlines. -->
      <dependency>
        <groupId>junit</groupId>
        <artifactId>junit</artifactId>
        <version>${junit4.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Finds a JDK 25 beside whatever JDK (17 or newer) runs Maven. It only reads, so
           .mvn/jvm.config silences the warning that it is not marked as safe for two threads. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>test-names</id>
            <phase>validate</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${test.names.none}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>features/src/test/java/turtlelab/features/summary/TestNameCheck.java</argument>
                <argument>projects=${session.projects}</argument>
                <argument>names=${test.names},${it.names}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.3.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <proc>none</proc>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <skipTests>${skipUnitTests}</skipTests>
            <forkCount>${test.processes}</forkCount>
            <runOrder>alphabetical</runOrder>
            <excludedGroups>${test.long}</excludedGroups>
            <argLine>${test.java} ${test.access} ${test.assertions} ${test.deadline}</argLine>
            <properties>
              <configurationParameters>${test.junit}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <forkCount>${it.processes}</forkCount>
            <runOrder>alphabetical</runOrder>
            <includes>
              <include>${it.classes}</include>
            </includes>
            <excludedGroups>${it.excludedTags}</excludedGroups>
            <argLine>${test.java} ${test.access} ${test.assertions} ${test.deadline}</argLine>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <environmentVariables>
              <TURTLE_AOT>wait</TURTLE_AOT>
              <TURTLE_BUILD>never</TURTLE_BUILD>
            </environmentVariables>
            <properties>
              <configurationParameters>${test.junit}</configurationParameters>
            </properties>
          </configuration>
          <executions>
            <execution>
              <id>integration-tests</id>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <!-- Passes the project version to the programs. -->
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
          <!-- Packed before the tests, which start the programs by their launchers. -->
          <executions>
            <execution>
              <id>default-jar</id>
              <phase>process-classes</phase>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <!-- A program is one jar with all its libraries. It is reproducible, so the launchers keep
             the AOT cache after a build that changes nothing. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <phase>process-test-resources</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>**/module-info.class</exclude>
                      <exclude>**/OSGI-INF/**</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.?SA</exclude>
                      <exclude>META-INF/native-image/**</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <manifestEntries>
                      <Implementation-Version>${project.version}+${build.commit}</Implementation-Version>
                      <Multi-Release>true</Multi-Release>
                    </manifestEntries>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE.md</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE.txt</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE.md</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/NOTICE.txt</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/io.netty.versions.properties</resource>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <!-- Forgets earlier failures before the integration tests: AOT training is tried again,
                 and Failsafe would repeat its last result in a module where it runs no test. -->
            <execution>
              <id>earlier-failures</id>
              <phase>package</phase>
              <goals>
                <goal>clean</goal>
              </goals>
              <configuration>
                <excludeDefaultDirectories>true</excludeDefaultDirectories>
                <filesets>
                  <fileset>
                    <directory>${project.build.directory}</directory>
                    <includes>
                      <include>*.aot.failed</include>
                      <include>failsafe-reports/failsafe-summary.xml</include>
                    </includes>
                  </fileset>
                </filesets>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
          <executions>
            <!-- Sets build.commit: 1a2b3c4d, 1a2b3c4d-dirty, or unknown without Git. -->
            <execution>
              <id>commit</id>
              <phase>initialize</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <exportAntProperties>true</exportAntProperties>
                <target xmlns:if="ant:if">
                  <available property="git.found" file="git" filepath="${env.PATH}"/>
                  <available property="git.found" file="git.exe" filepath="${env.PATH}"/>
                  <exec if:set="git.found" executable="git" dir="${maven.multiModuleProjectDirectory}"
                        failifexecutionfails="false" resultproperty="git.status"
                        outputproperty="git.output" errorproperty="git.errors">
                    <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                  </exec>
                  <condition property="build.commit" value="${git.output}" else="unknown">
                    <equals arg1="${git.status}" arg2="0"/>
                  </condition>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
        </plugin>
        <plugin>
          <groupId>de.dentrassi.maven</groupId>
          <artifactId>rpm</artifactId>
          <version>1.11.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.1.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
              </palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>net.serenity-bdd.maven.plugins</groupId>
          <artifactId>serenity-maven-plugin</artifactId>
          <version>${serenity.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- -Pchecks, always on in CI: formatting, and every finding of javac, Error Prone and NullAway. -->
    <profile>
      <id>checks</id>
      <properties>
        <errorprone.main>-Xplugin:ErrorProne ${errorprone.flags} ${nullaway.flags}</errorprone.main>
        <!-- Tests hand in null on purpose and let JUnit fill fields: no NullAway there. -->
        <errorprone.test>-Xplugin:ErrorProne ${errorprone.flags} -Xep:NullAway:OFF</errorprone.test>
        <!-- Whatever is marked @NullMarked is checked; picocli fills the fields of commands. -->
        <nullaway.flags>-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=${picocli.filled}</nullaway.flags>
        <picocli.filled>picocli.CommandLine.Mixin,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand,picocli.CommandLine.Spec</picocli.filled>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>1.3.1</version>
            <executions>
              <execution>
                <id>errorprone-flags</id>
                <phase>initialize</phase>
                <goals>
                  <goal>read-project-properties</goal>
                </goals>
                <configuration>
                  <files>
                    <file>${maven.multiModuleProjectDirectory}/.mvn/errorprone.properties</file>
                  </files>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- Maven would not compile again what was compiled without the checks. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-classes</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.outputDirectory}</directory>
                    </fileset>
                    <fileset>
                      <directory>${project.build.testOutputDirectory}</directory>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- In Maven's own JVM, which must be Java 25, as ./mvnw chooses it. -->
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <!--
                  processing: no annotation processor runs, so none claims an annotation.
                  classfile, path: these warn about third-party jars.
                  try: close() may rethrow any failure, an interrupt too (see Closer).
                  serial: nothing here is ever written by Java serialization.
                -->
                <arg>-Xlint:all,-processing,-classfile,-path,-serial,-try</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.main}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${errorprone.test}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Of two active profiles that set a property, the later one wins. -->
    <!-- -Pall runs every test that is not tagged as long. -->
    <profile>
      <id>all</id>
      <properties>
        <test.scope>ALL</test.scope>
        <it.classes>${it.classes.all}</it.classes>
      </properties>
    </profile>
    <!-- -Prest runs what -Pall adds to a plain build, so that .ci/run repeats no test. -->
    <profile>
      <id>rest</id>
      <properties>
        <test.scope>REST</test.scope>
        <it.classes>${it.classes.all}</it.classes>
        <it.excludedTags>${test.long},core</it.excludedTags>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <!-- A test that is selected by name runs even if it is long, and may take a whole night. -->
    <profile>
      <id>integration-test-by-name</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.limit>7d</test.limit>
        <test.long>${test.long.scenarios}</test.long>
        <skipUnitTests>true</skipUnitTests>
        <test.scope>SELECTED</test.scope>
        <test.names.none>false</test.names.none>
        <it.names>${it.test}</it.names>
      </properties>
    </profile>
    <profile>
      <id>unit-test-by-name</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.limit>7d</test.limit>
        <test.long>${test.long.scenarios}</test.long>
        <skipUnitTests>${skipTests}</skipUnitTests>
        <test.scope>SELECTED</test.scope>
        <test.names.none>false</test.names.none>
        <test.names>${test}</test.names>
      </properties>
    </profile>
    <!-- -Dthorough adds the long tests that need no download, and more seeds. -->
    <profile>
      <id>thorough</id>
      <activation>
        <property>
          <name>thorough</name>
        </property>
      </activation>
      <properties>
        <test.long>${test.long.downloads}</test.long>
        <test.scope>SELECTED</test.scope>
        <it.classes>${it.classes.all}</it.classes>
      </properties>
    </profile>
    <!-- -Dgroups=TAG runs the tests with that tag alone. -->
    <profile>
      <id>by-tag</id>
      <activation>
        <property>
          <name>groups</name>
        </property>
      </activation>
      <properties>
        <test.long/>
        <test.scope>SELECTED</test.scope>
        <it.classes>${it.classes.all}</it.classes>
      </properties>
    </profile>
    <profile>
      <id>no-integration-tests</id>
      <activation>
        <property>
          <name>skipITs</name>
        </property>
      </activation>
      <properties>
        <test.scope>SELECTED</test.scope>
      </properties>
    </profile>
    <!-- Packages take half a minute that nobody needs in every build. -->
    <profile>
      <id>packages</id>
      <modules>
        <module>packaging</module>
      </modules>
    </profile>
  </profiles>
</project>
