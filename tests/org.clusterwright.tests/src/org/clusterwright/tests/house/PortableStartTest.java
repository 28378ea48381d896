package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of the command-line archive, without GNU's own tools, and with Javas that print how they are called. */
@StartsPrograms
class PortableStartTest {
	private static final String JAVA = """
			#!/bin/sh
			for word; do
			  case $word in -XX:SharedArchiveFile=*/archive) echo classes > "${word#*=}" ;; esac
			done
			printf '%s\\n' "$0" "$@"
			""";

	@TempDir
	Path home;

	@BeforeEach
	void install() throws IOException {
		write("the cli/bin/clusterwright", Files.readString(Designs.root().resolve("releng/package/clusterwright")));
		write("the cli/cli/java.sh", Files.readString(Designs.root().resolve("releng/cli/java.sh")));
		write("the cli/cli/clusterwright.jar", "");
		for (int version : new int[] { 21, 25 }) {
			write("jdk" + version + "/bin/java", JAVA);
			write("jdk" + version + "/release", "JAVA_VERSION=\"" + version + ".0.1\"\n");
		}
		write("bin/readlink", "#!/bin/sh\n[ $# = 1 ] && exec /bin/readlink \"$1\"\n");
		shell("""
				for tool in cat cksum find grep ls mkdir mktemp mv rm rmdir sed touch tr; do
				  ln -s "$(command -v $tool)" bin
				done
				ln -s '../the cli/bin/clusterwright' bin
				""");
	}

	@Test
	void runsThroughALinkAndMakesItsCacheWithoutFlock() throws IOException {
		String said = start("jdk25", "validate 'a b.cluster'");
		assertTrue(said.startsWith(home + "/jdk25/bin/java\n"), said);
		assertTrue(said.contains("/the cli/cli/clusterwright.jar:") && said.contains(".jsa\n"), said);
		assertTrue(said.endsWith("validate\na b.cluster\nexit 0\n"), said);
		assertFalse(Files.exists(home.resolve(".cache/clusterwright/cli/work.lock-small")));
	}

	@Test
	void leavesTheCacheToAnotherRunUntilItsLockExpires() throws IOException {
		shell("mkdir -p .cache/clusterwright/cli/work.lock-small");
		assertFalse(start("jdk25", "version").contains(".jsa"));
		shell("touch -t 200001010000 .cache/clusterwright/cli/work.lock-small");
		assertTrue(start("jdk25", "version").contains(".jsa"));
	}

	@Test
	void passesOverAnOldJavaForTheOneBehindAWrapper() throws IOException {
		assertEquals("clusterwright: needs Java 25 or newer; install it, or set JAVA_HOME\nexit 2\n",
				start("jdk21", "version"));
		write("bin/java", "#!/bin/sh\necho \"    java.home = $HOME/jdk25\" >&2\n");
		assertTrue(start("jdk21", "version").startsWith(home + "/jdk25/bin/java\n"));
	}

	@Test
	void saysThatItHasNoDesktop() throws IOException {
		String said = start("jdk25", "a.cluster");
		assertTrue(said.contains("only the command line is installed") && said.endsWith("exit 2\n"), said);
	}

	private String start(String jdk, String words) throws IOException {
		shell("PATH=$HOME/bin JAVA_HOME=$HOME/" + jdk + " bin/clusterwright " + words
				+ " > said 2>&1; echo exit $? >> said");
		return Files.readString(home.resolve("said"));
	}

	private void shell(String script) {
		Tool.run(home, Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "", "CLUSTERWRIGHT_ARCHIVE", "now"), "",
				"sh", "-c", script).assertOk();
	}

	private void write(String name, String text) throws IOException {
		Path file = home.resolve(name);
		Files.createDirectories(file.getParent());
		assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
	}
}
