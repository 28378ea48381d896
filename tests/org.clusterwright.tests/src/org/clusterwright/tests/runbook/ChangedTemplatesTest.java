package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people change after the wizard must either reach the bundle or be reported. */
class ChangedTemplatesTest {
	private static String changed(String example, String old, String instead) {
		String design = Designs.read("examples/" + example + ".cluster");
		assertTrue(design.contains(old), old);
		return design.replace(old, instead);
	}

	private static String files(String design) {
		return ((Plan) new Planner().plan(Designs.effective(design), List.of())).trees().getFirst().files().stream().map(f -> f.content().text()).collect(Collectors.joining());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "mariadb|mountpoint /var/lib/mysql|mountpoint /srv/db|data-stays-behind", "nfs|directory /srv/nfs/export|directory /srv/nfs|nfs-state-exported",
			"nfs|host-name files|id vip|notify-address-unnamed", "nfs|/srv/nfs/export|\"/srv/nfs/../../etc\"|bad-value", "nfs|rw,sync|rw *:/etc|bad-value",
			"nfs|password secret bmc|privlvl operator|fence-password-missing", "custom|systemd redis-server|systemd mine|service-port-closed" })
	void aRiskyChangeIsReported(String example, String old, String instead, String code) {
		assertFalse(Designs.codes(changed(example, old, old)).contains(code));
		assertTrue(Designs.codes(changed(example, old, instead)).contains(code));
	}

	@Test
	void aMountPointIsNotExportedBeforeItIsMounted() {
		assertTrue(Designs.codes(changed("nfs", "directory /srv/nfs/export", "directory /srv/more")
				.replace("start nfsnotify", "start fs more { device /dev/sdc  mountpoint /srv/more }  start nfsnotify")).contains("starts-too-early"));
	}

	@Test
	void debianIsToldOfAnotherDataDirectory() {
		assertFalse(files(Designs.read("examples/postgresql.cluster")).contains("data_directory"));
		assertTrue(files(changed("postgresql", "/var/lib/postgresql", "/srv/pg")).contains("data_directory = '/srv/pg/15/main'\n"));
	}

	@Test
	void theDatabaseCanBeTheMountPoint() {
		String runbook = Books.of("db", changed("postgresql", "mountpoint /var/lib/postgresql", "mountpoint /var/lib/postgresql/15/main")).runbook().markdown();
		assertTrue(runbook.contains("rmdir /var/lib/postgresql/15/main/lost+found") && runbook.contains("initdb"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "qnetd|ln -s . /srv/nfs/state/statd", "apache|mkdir -p /var/www/html", "mariadb|--skip-test-db", "postgresql|id postgres", "guests|The same CPU model",
			"nfs|relayhost=[mx.example.com]:587" })
	void theRunbookHasWhatTheRealServersNeed(String example, String command) {
		assertTrue(Books.of(example, changed(example, "domain example.com", "alerts { mail a@example.com  relay mx.example.com:587 }")).runbook().markdown().contains(command));
	}

	@Test
	void nfs4NeedsOnePort() {
		String files = files(changed("nfs", "nfs-no-notify true", "nfsv4-only yes"));
		assertTrue(files.contains("port=\"2049\"") && !files.contains("port=\"111\""));
	}
}
