package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Walks the table of agents: each packaged agent has facts, and each kind of fact has its effect. */
class AgentTableTest {
	private static final String BASE = Designs.read("examples/postgresql.cluster");

	private static String with(String statements) {
		return BASE.replace("    silence {", statements + "\nsilence {");
	}

	private static List<String> packaged() {
		return Designs.read("bundles/org.clusterwright.model/src/org/clusterwright/model/stack/pacemaker/"
				+ "packaged-agents.txt").lines().map(line -> line.split(" "))
				.filter(words -> words.length > 3 && words[2].startsWith("ocf:"))
				.flatMap(words -> Stream.of(words).skip(3).map(type -> words[2] + ":" + type)).distinct().toList();
	}

	@Test
	@StartsPrograms
	void everyPackagedOrInstalledAgentHasOneKind() throws IOException {
		List<String> agents = new ArrayList<>(packaged());
		for (String provider : List.of("heartbeat", "pacemaker", "linbit")) {
			try (Stream<Path> files = Files.list(Tool.file(Path.of("/usr/lib/ocf/resource.d", provider)))) {
				files.map(file -> file.getFileName().toString()).filter(name -> !name.contains("."))
						.forEach(agents::add);
			}
		}
		assertEquals(List.of(), agents.stream().filter(agent -> AgentNeeds.facts(agent, "is").size() != 1).toList());
	}

	@Test
	void everyUniqueValueIsChecked() {
		StringBuilder pairs = new StringBuilder();
		int count = 0;
		for (String agent : packaged()) {
			for (String fact : AgentNeeds.facts(agent, "unique")) {
				String rest = ++count + " " + agent + " { params " + fact.split("\\+")[0] + "=v" + count + " }\n";
				pairs.append("primitive a" + rest + "primitive b" + rest);
			}
		}
		assertEquals(count, Collections.frequency(Designs.codes(with(pairs.toString())), "agent-value-twice"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"service s { start systemd mill }", "primitive p systemd:mill { op defaults }",
			"service s { start agent a { type ocf:mill:wheel } }",
			"service s { tcp-ports 99  start agent a { type ocf:mill:wheel } }"})
	void whatIsUnknownGetsOneNote(String statement) {
		List<Finding> found = Designs.LANGUAGE.validate(with(statement)).findings();
		assertEquals(List.of(Severity.INFO), found.stream().map(Finding::severity).toList(), found::toString);
		assertTrue(found.getFirst().message().matches("(?i).*not checked.*"));
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			clone-of-exclusive     | per node | ''       | service s %s { start agent z { type ocf:heartbeat:ZFS } }
			service-port-closed    | ''       | tcp-ports 9 | service s { %s start ip 192.168.10.9 start nginx n \
					start systemd mill }
			service-port-closed    | ''       | setup clients=192.168.10.0/24 | primitive p rsyncd { %s }
			agent-program-missing  | ''       | setup packages=zfs | primitive p ZFS { params pool=a %s }
			clients-not-limited    | -p 80:81 | --network host | service s { clients 192.168.10.0/24 tcp-ports 80 \
					start podman c { image i run-opts "%s" } }
			clients-not-limited    | ''       | clients 192.168.10.0/24 | service s per node { tcp-ports 5432 %s \
					start Dummy d }
			data-stays-behind      | /b/c:/c  | /a/c:/c  | service s { start fs a { device /dev/sdx mountpoint /a \
					start podman c { image i run-opts "-v %s" } } }
			data-stays-behind      | /b/x     | /a/x     | service s { start fs a { device /dev/sdx mountpoint /a \
					start systemd smbd } } raw /etc/samba/smb.conf at file "path = %s"
			data-stays-behind      | /b/x     | /a/x     | service m per node { start netfs a { host h export /e \
					mountpoint /a } } service s { start exportfs e { directory %s clientspec "*" fsid 1 } }
			data-stays-behind      | /b/x     | /a/x     | service s { start fs a { device /dev/sdx mountpoint /a \
					start iSCSILogicalUnit l { target-iqn iqn.2026-01.a:b lun 0 path %s } } }
			service-port-closed    | ''       | tcp-ports 81 | service s { %s start nginx n } \
					raw /etc/nginx/nginx.conf at file "listen 81;"
			secret-unreadable      | ''       | owner redis | primitive p redis \
					raw /etc/redis/redis.conf at file %s "requirepass @SECRET(a)@"
			not-checked            | crypt    | Delay    | primitive p %s
			group-order            | mdraid   | Delay    | group g { primitive a LVM-activate { params vgname=v } \
					primitive b %s primitive c Filesystem { params device=/dev/v/a directory=/a } }
			default-timeout-unused | timeout 9s | record-pending no | op-defaults { %s }
			agent-misused          | ;        | ,        | primitive f stonith:fence_sbd { params devices="/a%s/b" }
			agent-misused          | /b       | /a       | clone m { primitive f Filesystem { params device=x:/a \
					directory=/a fstype=nfs } } clone c { primitive p CTDB { params ctdb_recovery_lock=%s/lock } }
			mount-unawaited        | '' | order m then db | clone m { primitive f Filesystem { params device=x:/a \
					directory=/a fstype=nfs } } %s
			start-order-changed    | ''       | start-order written | service s { %s start portblock b { protocol tcp \
					portno 9 action block } start ip 192.168.10.9 }
			scsi-devices-missed    | a        | b        | disk mapper/b size 1TB { wwid 35000c500236061b4 } \
					fence-device k agent fence_scsi { devices /dev/mapper/%s } node n3 id 3 { method m { call k } }
			""")
	void aMistakeIsNamedUntilItIsFixed(String code, String wrong, String right, String statements) {
		assertTrue(Designs.codes(with(statements.formatted(wrong))).contains(code));
		List<String> fixed = Designs.codes(with(statements.formatted(right)));
		assertFalse(fixed.contains(code) || fixed.contains("syntax"), fixed::toString);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			login alias ip           | login alias ip
			login vault inside ip    | login vault inside ip
			inside vault             | vault inside
			ip login lvm alias       | login lvm alias ip
			unit login ip            | ip unit login
			login replica            | replica login
			alias login              | alias login
			written unit login ip    | unit login ip
			""")
	void storageStartsBeforeItsUsersAndAWorkingOrderStays(String written, String started) {
		Map<String, String> statements = Map.of("written", "start-order written",
				"login", "start agent login { type ocf:heartbeat:iscsi }",
				"vault", "start agent vault { type ocf:heartbeat:crypt "
						+ "option encrypted_dev /dev/sdx option crypt_dev v }",
				"inside", "start fs inside { device /dev/mapper/v mountpoint /a }",
				"alias", "start fs alias { device /dev/disk/by-label/b mountpoint /b }",
				"replica", "start fs replica { device /dev/drbd7 mountpoint /c }",
				"lvm", "start lvm lvm { vg-name g }", "ip", "start ip 192.168.10.9", "unit", "start systemd unit");
		EffectiveCluster cluster = Designs.effective(with(Stream.of(written.split(" ")).map(statements::get)
				.collect(Collectors.joining("\n", "service s {", "}"))));
		assertEquals(started, CibTree.graph(cluster).resource("s").orElseThrow().primitives().stream()
				.map(member -> member.id().split("-")[0]).collect(Collectors.joining(" ")));
	}

	@ParameterizedTest
	@CsvSource({"smb, /etc/samba/smb.conf, path = /shared/a, true",
			"smb, /etc/samba/smb.conf, ; path = /shared/a, false",
			"mill-server, /etc/mill/a.conf, Home=/shared, false", "smb, /etc/mill/a.conf, Home=/shared, false"})
	void aServerWaitsForTheMountThatItsFilesName(String unit, String path, String line, boolean waits) {
		EffectiveCluster cluster = Designs.effective(Designs.read("examples/gfs2.cluster").replaceFirst("}\\s*$",
				"service s { start systemd %s } raw %s at file '''%s''' }".formatted(unit, path, line)));
		assertEquals(waits, CibTree.graph(cluster).orderings().stream().anyMatch(one -> one.then().id().equals("s")));
	}

	@Test
	void whatSapsHooksWriteIsTheClusters() {
		assertTrue(CibOwnership.BUILT_IN.isClustersName("hana_ha1_site_srHook_ROT"));
		assertFalse(CibOwnership.BUILT_IN.isClustersName("revision"));
	}
}
