package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command releng/bed, in a small repository whose beds are a few lines of shell. */
@StartsPrograms
class BedTest {
	private static final String TABLE = """
			first | short | 1 | - | It passes. | releng/note first
			flaky | short | 1 | - | It fails until it is mended. | sh -c 'releng/note flaky; ls .build/mended'
			last | short | 1 | sh:dash | It passes too. | WORD=last releng/note [usual]
			lacking | unsure | 1 | arguments | It lacks a need. | releng/note
			unfit | unsure | 1 | - | It cannot check. | sh -c 'exit 77'
			endless | long | 1 | - | It never ends. | releng/cluster wait
			after | long | 1 | - | It comes next. | releng/note after
			untidy | other | 1 | - | It leaves its cluster. | releng/cluster
			""";
	/** Like a practice cluster, its daemon is an orphan in a session of its own, and cleans up when it is ended. */
	private static final String CLUSTER = """
			#!/bin/sh
			trap 'releng/note "bed is ended"; exit 130' TERM
			(setsid sh -c 'trap "releng/note cluster is ended; exit" TERM
			  sleep 600 & echo $$ $! > .build/new; mv .build/new .build/pids; wait' &)
			until [ -f .build/pids ]; do sleep 0.05; done
			[ "$1" != wait ] || { sleep 600 & wait; }
			""";

	@TempDir
	Path root;

	@BeforeEach
	void makeRepository() {
		Tool.require("python3");
		Tool.require("git");
		Tool.run(root, Map.of("TABLE", TABLE, "CLUSTER", CLUSTER), "", "sh", "-ec", """
				mkdir -p releng/beds .build; echo .build > .gitignore
				cp "$0/bed" "$0/setup.sh" releng; cp "$0"/beds/*.py "$0/beds/provide" releng/beds
				echo 'headless_modules() { :; }' > releng/modules.sh
				printf %s "$TABLE" > releng/beds/beds.txt
				printf %s "$CLUSTER" > releng/cluster
				printf '#!/bin/sh\\necho $WORD "$@" >> .build/notes\\n' > releng/note
				chmod +x releng/cluster releng/note; touch .build/notes
				git init -q; git add .
				git -c user.name=A -c user.email=a@example.com -c commit.gpgSign=false commit -qm Begin
				""", Designs.root().resolve("releng").toString()).assertOk();
	}

	@Test
	void allGoesOnAfterAFailureAndResumesOnTheSameTree() throws IOException {
		String commit = Tool.run(root, "git", "rev-parse", "--short=10", "HEAD").assertOk().output().strip();
		assertSays(1, "2 of 3 passed; not flaky (FAILED)", "all short");
		assertEquals(List.of("first", "flaky", "last usual"), takeNotes());
		assertTrue(Files.readString(root.resolve(".build/beds/flaky.log")).contains(".build/mended"));
		assertSays(0, "FAILED on " + commit + ",", "list short");

		Files.createFile(root.resolve(".build/mended"));
		assertSays(0, "3 of 3 passed", "all short");
		assertEquals(List.of("flaky"), takeNotes());
		assertSays(0, "3 of 3 passed", "all short --anew");
		assertEquals(3, takeNotes().size());

		for (String edit : List.of("one", "two")) {
			Files.writeString(root.resolve("edited"), edit);
			assertSays(0, commit + "-dirty", "all short");
			assertEquals(3, takeNotes().size());
		}
	}

	@Test
	void argumentsReplaceTheUsualOnesAndDoNotCountForTheRow() throws IOException {
		assertSays(0, "last: passed", "last other");
		assertEquals(List.of("last other"), takeNotes());
		assertFalse(bed("list short").assertOk().output().contains("passed"));
		assertSays(2, "there is no bed lost", "lost");
		assertSays(2, "short, unsure, long, other", "all shrot");
	}

	@Test
	void whatCannotRunIsNotChecked() throws IOException {
		assertSays(77, "0 of 2 passed; not lacking (not checked), unfit (not checked)", "all unsure");
		assertEquals(List.of(), takeNotes());
	}

	@Test
	void theTimeLimitEndsABedAndItsCluster() throws IOException {
		assertSays(1, "1 of 2 passed; not endless (TIMED OUT)", "--limit 0.1 all long");
		assertEquals(List.of("bed is ended", "cluster is ended", "after"), takeNotes());
		assertClusterIsGone();
	}

	@Test
	void whatABedLeavesIsEnded() throws IOException {
		assertSays(0, "untidy: passed", "untidy");
		assertClusterIsGone();
	}

	@Test
	void anInterruptEndsWhatTheBedHasStartedAndNothingElse() throws Exception {
		Process bystander = new ProcessBuilder("sleep", "600").start();
		Process bed = new ProcessBuilder("releng/bed", "all", "long").directory(root.toFile()).start();
		try {
			Wait.until("the cluster runs", () -> Files.exists(root.resolve(".build/pids")));
			bed.toHandle().destroy();
			assertEquals(130, Wait.forExit(bed));
			assertEquals(List.of("bed is ended", "cluster is ended"), takeNotes());
			assertClusterIsGone();
			assertTrue(bystander.isAlive());
			assertSays(0, "interrupted on ", "list long");
		} finally {
			bed.destroy();
			bystander.destroy();
		}
	}

	private Tool.Result bed(String arguments) {
		return Tool.run(root, ("releng/bed " + arguments).split(" "));
	}

	private void assertSays(int exit, String words, String arguments) {
		Tool.Result result = bed(arguments);
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().contains(words), result.output());
	}

	/** What the beds have noted since the last call. */
	private List<String> takeNotes() throws IOException {
		List<String> notes = Files.readAllLines(root.resolve(".build/notes"));
		Files.writeString(root.resolve(".build/notes"), "");
		return notes;
	}

	private void assertClusterIsGone() throws IOException {
		for (String pid : Files.readString(root.resolve(".build/pids")).strip().split(" ")) {
			assertTrue(ProcessHandle.of(Long.parseLong(pid)).isEmpty(), "process " + pid + " is left");
		}
	}
}
