<?xml version="1.0" encoding="UTF-8"?>
<!-- The POM inside the jar. It has no parent, so `mvn install:install-file` needs only the jar. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>${project.groupId}</groupId>
  <artifactId>${project.artifactId}</artifactId>
  <version>${project.version}</version>
  <name>${project.name}</name>
</project>
