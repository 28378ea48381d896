package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.remote.sudo.RootCommand;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell scripts that only read a node run no program that another account can change. */
@StartsPrograms
class RootOnlyTest {
	private static final String PROGRAM = """
			umask 022; mkdir bin; client=$PWD/bin/tool
			printf '#!/bin/sh\\n: > "%s/ran"\\n' "$PWD" > bin/tool; chmod 755 bin/tool
			""";

	@TempDir
	Path directory;

	@BeforeEach
	void needsRoot() throws IOException {
		assumeTrue(run("id -u").equals("0"), "needs root");
	}

	private String run(String script) throws IOException {
		return Tool.run(directory, "sh", "-c", script).assertOk().output().strip();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			true  | :
			true  | ln -s bin/../bin link; client=$PWD/link/tool
			true  | chmod 1777 .
			false | chown games bin/tool
			false | chmod g+w bin/tool
			false | chown games .
			false | chmod o+w bin
			false | chmod 1777 bin
			false | ln -s bin link; chown -h games link; client=$PWD/link/tool
			false | ln -s "$client" link; chown games bin; client=$PWD/link
			false | client=bin/tool
			false | cp /bin/sh .; chown games sh; sed -i "1c#!$PWD/sh" bin/tool
			""")
	void aReplicaIsAskedOnlyWithAClientOfRoots(boolean runs, String change) throws IOException {
		for (String agent : new String[] { "redis", "mysql" }) {
			String said = run("cd \"$(mktemp -d -p .)\"; " + PROGRAM + change + "\n" + DatabaseReplica.FUNCTIONS
					+ "named=$client id=db role=replica\n"
					+ "crm_resource() { case $4 in client*) echo \"$named\" ;; esac; }\n"
					+ "replica_" + agent + " 2> /dev/null; ls");
			assertEquals(runs, said.lines().anyMatch("ran"::equals), said);
			assertEquals(!runs, said.contains("another account than root can change it"), said);
		}
	}

	@Test
	void rootsPathLosesTheDirectoriesOfOthers() throws IOException {
		String theirs = PROGRAM + "mkdir own; for name in id sh stat; do cp bin/tool bin/$name; done\n"
				+ "chown games bin\n";
		assertEquals(directory + "/own:/usr/bin:/bin", run(theirs + "PATH=$PWD/bin:.::$PWD/own:/usr/bin:/bin\n"
				+ RootCommand.of("echo \"$PATH\"; test ! -e ran")));
	}
}
