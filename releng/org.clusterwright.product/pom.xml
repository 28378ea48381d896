<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.7.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>org.clusterwright.product</artifactId>
  <packaging>eclipse-repository</packaging>
  <build><plugins>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>tycho-p2-repository-plugin</artifactId><version>${tycho.version}</version>
      <configuration><includeAllDependencies>false</includeAllDependencies><compress>false</compress><skipArchive>true</skipArchive></configuration>
    </plugin>
    <plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>tycho-p2-director-plugin</artifactId><version>${tycho.version}</version>
      <executions>
        <execution><id>materialize</id><goals><goal>materialize-products</goal></goals></execution>
      </executions>
      <configuration><products><product><id>org.clusterwright.product</id></product></products></configuration>
    </plugin>
    <plugin>
      <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
      <executions><execution><id>repack-plugins</id><phase>package</phase><goals><goal>run</goal></goals><configuration><target>
        <exec executable="${java.home}/bin/java" failonerror="true">
          <arg value="-XX:TieredStopAtLevel=1"/>
          <arg file="${project.basedir}/RepackPlugins.java"/>
          <arg file="${project.build.directory}/products/org.clusterwright.product/linux/gtk/x86_64/plugins"/>
        </exec>
        <!-- ./test waits for this. -->
        <touch file="${project.build.directory}/complete"/>
      </target></configuration></execution></executions>
    </plugin>
  </plugins></build>
  <profiles><profile>
    <!-- The bundles are resolved for every system, but only a release needs the other products: -Dall-systems. -->
    <id>linux-only</id>
    <activation><property><name>!all-systems</name></property></activation>
    <build><plugins><plugin>
      <groupId>org.eclipse.tycho</groupId><artifactId>target-platform-configuration</artifactId>
      <configuration><environments combine.self="override">
        <environment><os>linux</os><ws>gtk</ws><arch>x86_64</arch></environment>
      </environments></configuration>
    </plugin></plugins></build>
  </profile></profiles>
</project>
