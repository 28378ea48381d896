<?xml version="1.0" encoding="UTF-8"?>
<!-- Not part of the build: it only names the programs that releng/lint/run takes from Maven Central. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.clusterwright</groupId>
  <artifactId>org.clusterwright.lint</artifactId>
  <version>1.7.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>com.puppycrawl.tools</groupId>
      <artifactId>checkstyle</artifactId>
      <version>14.6.0</version>
    </dependency>
    <!-- The compiler of Tycho and of the IDE. -->
    <dependency>
      <groupId>org.eclipse.jdt</groupId>
      <artifactId>ecj</artifactId>
      <version>3.44.0</version>
    </dependency>
    <!-- Run only by releng/mutants. The compiler needs it to check the plugins in releng/mutation. -->
    <dependency>
      <groupId>org.pitest</groupId>
      <artifactId>pitest-command-line</artifactId>
      <version>1.31.0</version>
    </dependency>
  </dependencies>
</project>
