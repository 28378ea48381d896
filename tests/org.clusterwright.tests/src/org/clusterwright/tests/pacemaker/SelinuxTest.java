package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the build steps against the recorded answers of EL's policies. */
class SelinuxTest {
	private static final Set<String> ANSWERS = Set.copyOf(Designs.read("testdata/selinux/answers.txt").lines()
			.toList());
	private static final Pattern RULE = Pattern.compile("semanage \\w+ -a -t (\\w+) (?:-p tcp )?'?([^' ]+)");

	@TempDir
	Path folder;

	private static void assertAllowed(String design, String domain, String access, String target) {
		String labeled = BuildSteps.of(Designs.effective(design)).all().stream()
				.flatMap(step -> step.commands().stream())
				.flatMap(command -> RULE.matcher(command).results()).filter(rule -> target.matches(rule.group(2)))
				.map(rule -> rule.group(1)).reduce(target, (_, later) -> later);
		String answer = String.join(" ", domain, access, labeled, "yes");
		assertTrue(ANSWERS.contains(answer), answer);
	}

	private static String serving(String server, String path, String text) {
		return Designs.read("examples/guests.cluster")
				.replaceFirst("}\\s*$", "service s { start fs a { device /dev/sdx "
				+ "mountpoint /srv/a start " + server + " } } raw " + path + " at file '''" + text.replace("~", "\n")
				+ "''' }");
	}

	@ParameterizedTest
	@ValueSource(strings = {"el9", "el10"})
	void everyTemplateMayUseItsPathsAndPorts(String stack) {
		// EL10 has no GFS2.
		Designs.read("testdata/selinux/uses.txt").lines().skip(1).map(line -> line.split(" "))
				.filter(use -> !(stack + use[0]).equals("el10gfs2")).forEach(use -> {
					String design = NewDesignReview.of(new NewDesign(Map.of("template", use[0], "stack", stack)),
							Designs.LANGUAGE, () -> false).design().text();
					Stream.of(use).skip(3).forEach(target -> assertAllowed(design, use[1], use[2], target));
				});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			postgresql_t | write | pgsql p { pgdata /srv/a/data pgport 7001 } | /etc/motd | a
			postgresql_t | write | systemd postgresql | /etc/systemd/system/postgresql.service.d/a.conf \
					| Environment=PGDATA=/srv/a/data~Environment=PGPORT=7001
			mysqld_t     | write | systemd mariadb | /etc/my.cnf.d/a.cnf      | datadir = /srv/a/data~port=7001
			httpd_t      | read  | systemd httpd   | /etc/httpd/conf.d/a.conf | Listen 192.0.2.1:7001
			httpd_t      | read  | nginx n         | /etc/nginx/nginx.conf    | server { listen 7001; root /srv/a; }
			redis_t      | write | systemd redis   | /etc/redis/redis.conf    | dir "/srv/a/data"~port 7001
			container_t  | write | podman c { run-opts "-v /srv/a/data:/d" } | /etc/motd | a
			""")
	void anotherDirectoryAndPortAreLabeled(String domain, String access, String server, String path, String text) {
		assertAllowed(serving(server, path, text), domain, access, "/srv/a/data");
		assertAllowed(serving(server, path, text), domain, "bind", "7001");
	}

	@Test
	void sambasOwnDirectoryIsLabeled() {
		assertAllowed(serving("systemd smb", "/etc/samba/smb.conf", "private dir = /srv/a/data"), "smbd_t", "write",
				"/srv/a/data");
	}

	@Test
	void thePolicyAgreesWithTheTable() {
		for (String agent : AgentCatalog.agents()) {
			Map.of("label", "read", "labeled", "read", "port-label", "bind", "binds", "bind")
					.forEach((key, access) -> AgentNeeds.facts(agent, key)
					.forEach(target -> assertTrue(ANSWERS.contains(
							String.join(" ", AgentNeeds.facts(agent, "domain").getFirst(), access, target, "yes")),
							agent + " " + target)));
		}
	}

	/** The lines are as semanage writes them. */
	@ParameterizedTest
	@StartsPrograms
	@CsvSource({"/srv/a(/.*)?, httpd_sys_content_t, 0", "/srv/a/uploads(/.*)?, public_content_rw_t, 0",
			"/srv(/.*)?, httpd_sys_rw_content_t, 0", "/srv(/.*)?, var_t, 1", "/srv/ab(/.*)?, httpd_sys_content_t, 1"})
	void aSitesOwnRuleStays(String rule, String type, int status) throws IOException {
		Files.writeString(folder.resolve("file_contexts.local"), "#\n\n" + rule + "    system_u:object_r:" + type
				+ ":s0\n");
		String test = BuildSteps.of(Designs.effective(serving("systemd httpd", "/etc/motd", "a")))
				.find("selinux-files-1")
				.orElseThrow().test().replace("/etc/selinux/*/contexts/files", folder.toString());
		assertEquals(status, new StagedNode(folder, "node1").program("getenforce", "echo Enforcing").run(test, "")
				.exit());
	}
}
