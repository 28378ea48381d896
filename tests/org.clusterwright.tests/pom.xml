<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.7.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>org.clusterwright.tests</artifactId>
  <packaging>eclipse-test-plugin</packaging>
  <build><plugins>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>tycho-surefire-plugin</artifactId><version>${tycho.version}</version>
      <configuration>
        <trimStackTrace>false</trimStackTrace>
        <!-- The optimising compiler would take as much processor time as the tests themselves. -->
        <argLine>-Xms1g -Xmx1g -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m --enable-native-access=ALL-UNNAMED</argLine>
        <!--
          releng/tests/queue runs every class on a flat class path. These also run under OSGi, where each library,
          service lookup and packaged resource depends on the bundles' manifests.
        -->
        <includes>
          <include>**/BundleContentsTest.java</include>
          <include>**/cli/ExportTest.java</include>
          <include>**/cli/MainTest.java</include>
          <include>**/LanguageServerTest.java</include>
          <include>**/LogIndexTest.java</include>
          <include>**/NetplanImportTest.java</include>
          <include>**/PictureFormatsTest.java</include>
          <include>**/PracticeFilesTest.java</include>
          <include>**/ReleasedPlanTest.java</include>
          <include>**/SshConnectionTest.java</include>
          <include>**/WhyCommandTest.java</include>
        </includes>
      </configuration>
    </plugin>
  </plugins></build>
</project>
