<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.7.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>org.clusterwright.ui</artifactId>
  <packaging>eclipse-plugin</packaging>
  <!-- The example wizard's design is the repository's own. -->
  <build><resources><resource><directory>${clusterwright.root}/examples</directory><targetPath>examples</targetPath></resource></resources></build>
</project>
