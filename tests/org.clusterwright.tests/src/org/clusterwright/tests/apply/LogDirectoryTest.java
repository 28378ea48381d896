package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The directories that the build makes for servers' logs. {@code releng/bed examples galera} runs the step. */
class LogDirectoryTest {
	private static final String GALERA = Designs.read("examples/galera.cluster");

	private static List<String> commands(String design) {
		return BuildSteps.of(Designs.effective(design)).all().stream()
				.filter(step -> step.id().startsWith("log-directory")).flatMap(step -> step.commands().stream())
				.toList();
	}

	@Test
	void debiansDefaultNeedsOne() {
		assertEquals(List.of("test -d /var/log/mysql || install -d -o mysql -m 750 /var/log/mysql"), commands(GALERA));
		assertEquals(List.of(), commands(GALERA.replace("debian12", "el9")));
	}

	@Test
	void theParametersNameTheDirectoryAndItsOwner() {
		assertEquals(List.of("test -d /var/log/db || install -d -o dba -m 750 /var/log/db"),
				commands(GALERA.replace("debian12", "el9").replace("params ", "params log=/var/log/db/a user=dba ")));
	}

	@Test
	void noneIsMadeAmongDataOrUnderAMount() {
		assertEquals(List.of(), commands(GALERA.replace("params ", "params log=/var/log/db.log ")));
		assertEquals(List.of(), commands(GALERA.replace("params ", "params log=/var/lib/mysql/logs/db.log ")));
		assertEquals(List.of(), commands(GALERA.replace("service proxy",
				"primitive f Filesystem { params device=/dev/sdb directory=/var/log/mysql fstype=xfs } "
						+ "service proxy")));
	}
}
