package org.clusterwright.tests.runbook;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook for PostgreSQL's streaming replication. {@code releng/bed services replicated} runs it. */
class ReplicatedDatabaseTest {
	private static final String DESIGN = Designs.read("testdata/workloads/replicated-postgresql.cluster");
	private static final Books.Case BOOK = Books.of("office", DESIGN);
	private static final String FUNCTIONS = "/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs";

	private static List<RunbookStep> steps() {
		return BOOK.cluster().services().all().stream()
				.flatMap(service -> NodeDatabase.of(Manuals.site(BOOK.cluster(), BOOK.plan()), service).stream())
				.flatMap(database -> database.steps().stream()).toList();
	}

	private static RunbookStep step(String part) {
		return steps().stream().filter(step -> step.lines().getFirst().contains(part)).findFirst().orElseThrow();
	}

	@Test
	@StartsPrograms
	void theAgentOfDebian12IsCorrectedOnEveryNode(@TempDir Path directory) throws IOException {
		RunbookStep step = step(FUNCTIONS);
		assertEquals(List.of("a", "b", "c"), step.nodes());
		Path file = Files.writeString(directory.resolve("functions"), "\t\t${HA_SBIN_DIR}/crm_attribute -p $@\n");
		String command = step.lines().getFirst().replace(FUNCTIONS, "functions");
		Tool.run(directory, "sh", "-c", command + " && " + command).assertOk();
		assertEquals("\t\t${HA_SBIN_DIR}/crm_attribute -p ${OCF_RESOURCE_INSTANCE} $@\n", Files.readString(file));
		String newer = Books.of("office", DESIGN.replace("debian12", "debian13")).runbook().markdown();
		assertFalse(newer.contains(FUNCTIONS));
	}

	/** Otherwise the copy for the second standby discards the log that the first one needs. */
	@Test
	void thePrimaryKeepsItsLogBeforeItIsCopied() {
		assertEquals(List.of("a"), step("SET wal_keep_size").nodes());
		assertEquals(List.of("b", "c"), step("pg_basebackup").nodes());
		assertTrue(steps().indexOf(step("SET wal_keep_size")) < steps().indexOf(step("pg_basebackup")));
	}

	@Test
	void theAddressOfThePrimaryIsNotMovedAwayAndStraightBack() {
		Books.Case book = Books.of("office", DESIGN.replaceFirst("(?s)(service files .*)(service primary .*?})",
				"$2\n$1"));
		for (String text : List.of(book.runbook().markdown(), book.testPlan().markdown())) {
			assertHas(text, "pcs resource ban db-clone --promoted", "Do not move it straight back");
			assertFalse(text.contains("move-with-constraint"));
		}
	}

	@Test
	void aFormerPrimaryKeepsItsDataUntilTheCopyIsComplete() {
		String rejoin = BOOK.runbook().markdown().lines().filter(line -> line.contains("PGSQL.lock &&")).findFirst()
				.orElseThrow();
		assertHas(rejoin, "&& ! runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_ctl",
				"pcs resource cleanup db-clone node=\"$(crm_node -n)\"");
		assertTrue(rejoin.matches(".* status && .*pg_basebackup -h 10.40.8.30 .*main.new .* && mv -T .* && rm .*"),
				rejoin);
		assertFalse(steps().toString().contains("PGSQL.lock"), "it is no part of the first build");
	}
}
