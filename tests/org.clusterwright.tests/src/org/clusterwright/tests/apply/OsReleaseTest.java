package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apply and the bundle's scripts take the same systems for each stack. */
@StartsPrograms
class OsReleaseTest {
	private static final String SCRIPTS =
			"bundles/org.clusterwright.core/src/org/clusterwright/core/bundle/export/scripts/";

	private static String function(String name, String... files) {
		return Stream.of(files).flatMap(file -> Designs.read(SCRIPTS + file).lines())
				.filter(line -> line.startsWith(name + "() ")).findFirst().orElseThrow() + "\n";
	}

	private static List<Distribution> known() {
		return Stream.of(Distribution.values()).filter(distribution -> distribution.stack().hasSystem()).toList();
	}

	/** Prints the stacks whose scripts accept the file "system". */
	private static String script() {
		StringBuilder script = new StringBuilder(function("os_release", "parts/common.sh")
				.replace("/etc/os-release", "system"));
		for (Distribution distribution : known()) {
			String file = distribution.vendor().name().toLowerCase(Locale.ROOT) + ".sh";
			script.append(function("right_system", "platforms/" + file, "parts/" + file)
					.replaceAll("@RELEASE@|\\$debian_release", distribution.release()))
					.append("right_system && echo " + distribution.stack() + "\n");
		}
		return script + function("right_system", "platforms/rhcs3.sh") + "right_system && echo rhcs3";
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			el9        | ID="rhel"~ID_LIKE="fedora"~VERSION_ID="9.6"~PLATFORM_ID="platform:el9"
			el9        | ID="almalinux"~ID_LIKE="rhel centos fedora"~VERSION_ID="9.6"~PLATFORM_ID="platform:el9"
			el9        | ID="rocky"~ID_LIKE="rhel centos fedora"~VERSION_ID="9.5"~PLATFORM_ID="platform:el9"
			el9        | ID="centos"~ID_LIKE="rhel fedora"~VERSION_ID="9"~PLATFORM_ID="platform:el9"
			el9        | ID="ol"~ID_LIKE="fedora"~VERSION_ID="9.5"~PLATFORM_ID="platform:el9"
			el10       | ID="rhel"~ID_LIKE="centos fedora"~VERSION_ID="10.0"~PLATFORM_ID="platform:el10"
			el10       | ID="almalinux"~ID_LIKE="rhel centos fedora"~VERSION_ID="10.0"~PLATFORM_ID="platform:el10"
			el10       | ID="rocky"~ID_LIKE="rhel centos fedora"~VERSION_ID="10.0"~PLATFORM_ID="platform:el10"
			el10       | ID="centos"~ID_LIKE="rhel fedora"~VERSION_ID="10"~PLATFORM_ID="platform:el10"
			debian12   | VERSION_ID="12"~ID=debian
			debian13   | VERSION_ID="13"~ID=debian
			ubuntu2404 | VERSION_ID="24.04"~ID=ubuntu~ID_LIKE=debian
			''         | VERSION_ID="24.10"~ID=ubuntu~ID_LIKE=debian
			''         | VERSION_ID="22.04"~ID=ubuntu~ID_LIKE=debian
			''         | ID=linuxmint~ID_LIKE="ubuntu debian"~VERSION_ID="22"
			''         | VERSION_ID="11"~ID=debian
			''         | ID="rocky"~ID_LIKE="rhel centos fedora"~VERSION_ID="8.10"~PLATFORM_ID="platform:el8"
			''         | ID="centos"~ID_LIKE="rhel fedora"~VERSION_ID="7"
			""")
	void bothRecognizeTheSameStack(String stack, String lines, @TempDir Path directory) throws IOException {
		String text = lines.replace('~', '\n') + "\n";
		assertEquals(stack, OsRelease.read(text).stack("").map(StackName::toString).orElse(""));
		Files.writeString(directory.resolve("system"), text);
		assertEquals(stack, Tool.run(directory, "sh", "-c", script()).output().strip());
	}

	@Test
	void el6IsKnownByItsRedhatRelease(@TempDir Path directory) throws IOException {
		OsRelease none = OsRelease.read("");
		assertEquals(Optional.of(StackName.RHCS3), none.stack(Designs.read("testdata/systems/rhcs3")));
		assertEquals(Optional.of(StackName.RHCS3),
				none.stack("Red Hat Enterprise Linux Server release 6.10 (Santiago)"));
		assertEquals(Optional.empty(), none.stack("CentOS release 5.11 (Final)"));
		assertEquals(Optional.empty(), none.stack(""));
		assertEquals("rhcs3", Tool.run(directory, "sh", "-c", script()).output().strip());
	}

	@Test
	void eachDistributionHasASample() {
		for (Distribution distribution : known()) {
			assertEquals(Optional.of(distribution),
					OsRelease.read(Designs.read("testdata/systems/" + distribution.stack())).distribution());
		}
	}
}
