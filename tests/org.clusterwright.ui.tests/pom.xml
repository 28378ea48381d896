<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.7.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>org.clusterwright.ui.tests</artifactId>
  <packaging>eclipse-test-plugin</packaging>
  <!-- Any order must pass: try -Dtest.order=random. A fixed one lets a failure be repeated. -->
  <properties><test.order>alphabetical</test.order></properties>
  <build><plugins>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>target-platform-configuration</artifactId>
      <configuration><dependency-resolution><extraRequirements>
        <requirement><type>eclipse-feature</type><id>org.clusterwright.feature</id><versionRange>0.0.0</versionRange></requirement>
      </extraRequirements></dependency-resolution></configuration>
    </plugin>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>tycho-surefire-plugin</artifactId><version>${tycho.version}</version>
      <configuration>
        <useUIHarness>true</useUIHarness>
        <useUIThread>true</useUIThread>
        <product>org.clusterwright.rcp.product</product>
        <application>org.clusterwright.rcp.application</application>
        <trimStackTrace>false</trimStackTrace>
        <runOrder>${test.order}</runOrder>
        <!-- Headless tests run beside these: the quick compiler and the simplest collector leave them most of the processor. -->
        <argLine>-Xms1g -Xmx1g -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m -XX:MetaspaceSize=256m --enable-native-access=ALL-UNNAMED</argLine>
        <bundleStartLevel>
          <bundle><id>org.apache.felix.scr</id><level>2</level><autoStart>true</autoStart></bundle>
          <bundle><id>org.apache.aries.spifly.dynamic.bundle</id><level>2</level><autoStart>true</autoStart></bundle>
          <bundle><id>org.eclipse.equinox.event</id><level>2</level><autoStart>true</autoStart></bundle>
        </bundleStartLevel>
      </configuration>
    </plugin>
  </plugins></build>
</project>
