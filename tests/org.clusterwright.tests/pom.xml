<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>org.clusterwright.tests</artifactId>
  <packaging>eclipse-test-plugin</packaging>
  <build><plugins>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>tycho-surefire-plugin</artifactId><version>${tycho.version}</version>
      <configuration>
        <trimStackTrace>false</trimStackTrace>
        <!-- The optimising compiler would take as much processor time as the tests themselves. -->
        <argLine>-Xms1g -Xmx1g -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m --enable-native-access=ALL-UNNAMED</argLine>
        <excludedGroups>second-lane</excludedGroups>
      </configuration>
    </plugin>
  </plugins></build>
</project>
