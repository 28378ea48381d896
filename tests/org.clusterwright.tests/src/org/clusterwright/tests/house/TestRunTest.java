package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real {@code ./test --quick}, in a folder where the compiler, the checks and the tests are stand-ins. */
@StartsPrograms
class TestRunTest {
	private static final int CONTROL_C = 3;
	/** Like a test's sshd, its daemon has no parent, a session of its own, and none of the environment. */
	private static final String QUEUE = """
			#!/bin/sh
			if (: < /dev/tty) 2> /dev/null; then touch has-terminal; fi
			(setsid env -i sh -c 'echo $$ > daemon.new; mv daemon.new daemon; exec sleep 600' &)
			until [ -f daemon ]; do sleep 0.05; done
			mkdir -p .build/tests/results; echo chatter
			printf 'passed\\ntook 1 1\\n' > .build/tests/results/a.OneTest
			until [ -f go-on ]; do sleep 0.05; done
			exit "$(cat go-on)"
			""";

	@TempDir
	Path root;

	@BeforeEach
	void copyScripts() throws IOException {
		Tool.require("python3");
		Tool.run(root, "sh", "-ec", """
				(cd "$0" && cp --parents -t "$OLDPWD" test releng/setup.sh releng/beds/supervise \\
				  releng/beds/processes.py releng/tests/*.sh releng/tests/progress releng/tests/report)
				echo 'headless_modules() { :; }; use_jdk() { :; }; need_maven() { :; }' > releng/modules.sh
				echo '#!/bin/sh' | tee releng/loop releng/check > releng/tests/queue
				chmod +x releng/loop releng/check releng/tests/queue
				mkdir -p tests/org.clusterwright.tests/src; cd tests/*/src; touch OneTest.java TwoTest.java
				""", Designs.root().toString()).assertOk();
		Files.writeString(root.resolve("releng/tests/queue"), QUEUE);
	}

	private Process start(String... command) throws IOException {
		ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true)
				.redirectOutput(root.resolve("output").toFile());
		builder.environment().remove("TEST_OUTPUT");
		builder.environment().put("TERM", "xterm");
		Process process = builder.start();
		Wait.until("the tests run", () -> Files.exists(root.resolve("daemon")) || !process.isAlive());
		return process;
	}

	private String output() {
		return Designs.read(root.resolve("output").toString());
	}

	private boolean daemonRuns() {
		return ProcessHandle.of(Long.parseLong(Designs.read(root.resolve("daemon").toString()).strip())).isPresent();
	}

	private void letTheTestsEnd(int exit) throws IOException {
		Files.move(Files.writeString(root.resolve("exit"), "" + exit), root.resolve("go-on"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void theVerdictComesThroughAndNothingIsLeft(int exit) throws Exception {
		Process test = start("./test", "--quick");
		letTheTestsEnd(exit);
		assertEquals(exit, Wait.forExit(test), this::output);
		assertTrue(output().contains("chatter") && !output().contains("\033"), output());
		assertTrue(output().lines().toList().getLast().startsWith(exit == 0 ? "passed: " : "FAILED: "), output());
		assertFalse(daemonRuns());
	}

	@Test
	void anInterruptEndsEverythingBeforeItReturns() throws Exception {
		Process test = start("./test", "--quick");
		test.toHandle().destroy();
		assertEquals(130, Wait.forExit(test), this::output);
		assertFalse(daemonRuns());
	}

	@Test
	void evenAKillOfItsProcessGroupEndsEverything() throws Exception {
		Process test = start("setsid", "./test", "--quick");
		Tool.run(root, "/bin/kill", "-KILL", "--", "-" + test.pid()).assertOk();
		Wait.until("the daemon has ended", () -> !daemonRuns());
	}

	@Test
	void aTerminalShowsHowFarItIs() throws Exception {
		Tool.require("script");
		Process test = start("script", "--quiet", "--return", "--command", "./test --quick", "/dev/null");
		try {
			Wait.until("it is shown", () -> output().contains("headless classes 1/2, now: headless tests"));
		} finally {
			letTheTestsEnd(0);
		}
		assertEquals(0, Wait.forExit(test), this::output);
		assertTrue(output().contains("passed: Tests run: 1,") && !output().contains("chatter"), output());
		assertFalse(Files.exists(root.resolve("has-terminal")), "a test could ask on the user's terminal");
	}

	@Test
	void controlCOnATerminalEndsEverything() throws Exception {
		Tool.require("script");
		Process test = start("script", "--quiet", "--return", "--command", "./test --quick", "/dev/null");
		test.getOutputStream().write(CONTROL_C);
		test.getOutputStream().flush();
		assertEquals(130, Wait.forExit(test), this::output);
		Wait.until("the daemon has ended", () -> !daemonRuns());
	}
}
