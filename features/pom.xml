<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.turtlelab</groupId>
    <artifactId>turtlelab</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>features</artifactId>
  <name>Turtle Lab: acceptance scenarios</name>

  <properties>
    <!-- -Dlab.engine=etcd runs the scenarios on the real etcd alone, -Dthorough (as in CI) or
         -Doracle.skip=false on both; -Dlab.driver=netns in network namespaces (as root), docker in
         containers, vagrant in the machines that are up; -Dlab.timeoutFactor=6 waits so many times
         longer where all is slower, -Dlab.parallelism=1 runs one feature at a time;
         -Dlab.tls=true secures the labs. -->
    <lab.engine>turtled</lab.engine>
    <lab.driver>local</lab.driver>
    <!-- On two cores a third process slows all clusters, since idle ones also use CPU. -->
    <lab.processes>2</lab.processes>
    <lab.tls>false</lab.tls>
    <skipITs>false</skipITs>
    <oracle.skip>true</oracle.skip>
    <!-- Its scenarios would take ten seconds to say that they are skipped. -->
    <left.out>OracleIT</left.out>
    <serenity.report>${project.build.directory}/site/serenity</serenity.report>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.turtlelab</groupId>
      <artifactId>labctl</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only so that it is built first: tests know the node as a program. -->
    <dependency>
      <groupId>org.turtlelab</groupId>
      <artifactId>node</artifactId>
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
      <groupId>org.turtlelab</groupId>
      <artifactId>etcdctl</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.serenity-bdd</groupId>
      <artifactId>serenity-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.serenity-bdd</groupId>
      <artifactId>serenity-screenplay</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.serenity-bdd</groupId>
      <artifactId>serenity-cucumber</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-junit-platform-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-suite</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.turtlelab</groupId>
      <artifactId>common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The parser for the manual's pages. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.java} ${test.deadline}</argLine>
        </configuration>
      </plugin>
      <!-- Scenarios start real clusters, so they run after packaging, several classes at a time.
           When they also run on etcd, each class gets its own process, since a process uses one
           engine. .ci/manual tests the manual. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${lab.processes}</forkCount>
          <reuseForks>${oracle.skip}</reuseForks>
          <runOrder>alphabetical</runOrder>
          <argLine>${test.java} ${test.deadline} -Dtest.process=${surefire.forkNumber}</argLine>
          <excludes>
            <exclude>**/*$*</exclude>
            <exclude>**/ManualIT.java</exclude>
            <exclude>**/${left.out}.java</exclude>
          </excludes>
          <environmentVariables>
            <TURTLED_BRIEF>true</TURTLED_BRIEF>
            <TURTLE_AOT>wait</TURTLE_AOT>
          </environmentVariables>
          <systemPropertyVariables>
            <lab.engine>${lab.engine}</lab.engine>
            <lab.driver>${lab.driver}</lab.driver>
            <lab.tls>${lab.tls}</lab.tls>
            <labctl.ownJava>${project.basedir}/../labctl/bin/launch</labctl.ownJava>
            <oracle.skip>${oracle.skip}</oracle.skip>
            <serenity.outputDirectory>${serenity.report}</serenity.outputDirectory>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>scenarios</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
          </execution>
          <execution>
            <id>verdict</id>
            <goals>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>net.serenity-bdd.maven.plugins</groupId>
        <artifactId>serenity-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>report</id>
            <phase>post-integration-test</phase>
            <goals>
              <goal>aggregate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>oracle</id>
      <activation>
        <property>
          <name>thorough</name>
        </property>
      </activation>
      <properties>
        <oracle.skip>${skipITs}</oracle.skip>
        <left.out>None</left.out>
      </properties>
    </profile>
    <profile>
      <id>oracle-by-name</id>
      <activation>
        <property>
          <name>oracle.skip</name>
          <value>false</value>
        </property>
      </activation>
      <properties>
        <left.out>None</left.out>
      </properties>
    </profile>
    <!-- Namespaces, containers and VMs are shared, so their labs run sequentially. -->
    <profile>
      <id>elsewhere</id>
      <activation>
        <property>
          <name>lab.driver</name>
        </property>
      </activation>
      <properties>
        <lab.processes>1</lab.processes>
      </properties>
    </profile>
  </profiles>
</project>
