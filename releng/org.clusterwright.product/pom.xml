<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.clusterwright</groupId><artifactId>org.clusterwright.parent</artifactId><version>1.0.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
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
    <!-- The JVM keeps no signed class in its cache, nor what inherits from one; and each start would check the signatures of these two. -->
    <plugin>
      <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version>
      <executions><execution><id>unsigned-framework</id><phase>package</phase><goals><goal>run</goal></goals><configuration><target>
        <property name="installed" location="${project.build.directory}/products/org.clusterwright.product/linux/gtk/x86_64/plugins"/>
        <pathconvert property="framework"><fileset dir="${installed}" includes="org.eclipse.osgi_*.jar"/></pathconvert>
        <pathconvert property="launcher"><fileset dir="${installed}" includes="org.eclipse.equinox.launcher_*.jar"/></pathconvert>
        <zip destfile="${project.build.directory}/framework.jar"><zipfileset src="${framework}" excludes="META-INF/*.SF,META-INF/*.RSA"/></zip>
        <zip destfile="${project.build.directory}/launcher.jar"><zipfileset src="${launcher}" excludes="META-INF/*.SF,META-INF/*.RSA"/></zip>
        <move file="${project.build.directory}/framework.jar" tofile="${framework}"/>
        <move file="${project.build.directory}/launcher.jar" tofile="${launcher}"/>
        <!-- ./test waits for this. -->
        <touch file="${project.build.directory}/complete"/>
      </target></configuration></execution></executions>
    </plugin>
  </plugins></build>
</project>
