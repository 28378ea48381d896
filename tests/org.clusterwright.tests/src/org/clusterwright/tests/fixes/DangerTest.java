package org.clusterwright.tests.fixes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.results.ResultCase;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What loses data or is certain to fail is an error, and a guess is a warning. */
class DangerTest {
	@Test
	void everyDangerHasAQuickFix() {
		assertEquals(List.of(),
				Stream.of(Code.values()).filter(code -> code.harm().isPresent() && !QuickFixes.mayCure(code)).toList());
	}

	@TestFactory
	Stream<DynamicTest> itIsAnErrorThatNoSilenceHides() {
		return DangerCases.all().stream().map(each -> dynamicTest(each.rule(), () -> {
			Code code = Code.of(each.rule().replaceFirst("/.*", "")).orElseThrow();
			String entry = code.id() + " \"Accepted.\" ";
			String text = each.text().contains("silence {") ? each.text().replace("silence {", "silence { " + entry)
					: add(each.text(), "silence { " + entry + "}");
			assertTrue(severities(text, code).contains(Severity.ERROR), () -> Designs.codes(text).toString());
			assertEquals(List.of(), severities(text, Code.SILENCE_REFUSED));
		}));
	}

	@Test
	void aSilenceThatIsLeftOverBlocksNothing() {
		ParsedDesign design = validate(ResultCase.with("silence { never-starts \"Accepted.\" }\n"));
		assertFalse(design.hasErrors());
		assertTrue(design.findings().stream().anyMatch(finding -> finding.code() == Code.SILENCE_UNUSED));
	}

	@TestFactory
	Stream<DynamicTest> noDatabaseFailsOverWithoutItsData() {
		return Stream.of("mariadb", "mysql", "postgresql@15-main", "redis-server", "valkey-server", "mongod", "etcd")
				.flatMap(unit -> Stream.of(DangerCases.DATABASE.replace("mariadb", unit),
						ResultCase.with("primitive db systemd:" + unit + "\n")))
				.map(text -> dynamicTest(text.lines().toList().reversed().get(1), () -> assertEquals(
						List.of(Severity.ERROR), severities(text, Code.DATA_STAYS_BEHIND))));
	}

	@ParameterizedTest
	@ValueSource(strings = { "postfix", "postfix@-", "exim4", "sendmail", "opensmtpd" })
	void aMailRelayMayLeaveItsQueueBehind(String unit) {
		assertEquals(List.of(Severity.WARNING),
				severities(DangerCases.DATABASE.replace("mariadb", unit), Code.DATA_STAYS_BEHIND));
	}

	@ParameterizedTest
	@CsvSource({ "queue_directory = /var/spool/postfix, WARNING", "virtual_mailbox_base = /var/vmail, ERROR" })
	void onlyTheMailboxesOfPostfixMustMove(String setting, Severity severity) {
		String design = add(DangerCases.DATABASE.replace("mariadb", "postfix"),
				"raw \"/etc/postfix/main.cf\" at file \"" + setting + "\"");
		assertEquals(List.of(severity), severities(design, Code.DATA_STAYS_BEHIND));
	}

	@ParameterizedTest
	@ValueSource(strings = { "smbd", "vsftpd", "nfs-server", "dovecot", "cyrus-imapd", "mosquitto", "minio", "gitea" })
	void noStoreFailsOverWithoutStorage(String unit) {
		String bare = DangerCases.DATABASE.replace("mariadb", unit);
		assertEquals(List.of(Severity.ERROR), severities(bare, Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(Severity.WARNING), severities(add(bare, "manages resources"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(DangerCases.STORED.replace("mariadb", unit), Code.DATA_STAYS_BEHIND));
		for (String key : List.of("shared-path", "local-path")) {
			assertEquals(List.of(), severities(bare.replace("service db {", "service db { " + key + " /data"),
					Code.DATA_STAYS_BEHIND));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ERROR   | smbd          | /etc/samba/smb.conf     | path = %s/%%U~writeable = Yes
			WARNING | smbd          | /etc/samba/smb.conf     | path = %s~read only = yes
			ERROR   | vsftpd        | /etc/vsftpd.conf        | local_root=%s/$USER~write_enable=YES
			WARNING | vsftpd        | /etc/vsftpd.conf        | anon_root=%s
			ERROR   | rsync         | /etc/rsyncd.conf        | path = %s~read only = false
			ERROR   | nfs-server    | /etc/exports            | /srv *(fsid=0)~%s 10.0.0.20(rw)
			WARNING | nfs-server    | /etc/exports            | %s 10.0.0.20(ro,sync)
			ERROR   | dovecot       | /etc/dovecot/local.conf | mail_location = maildir:%s/%%d:LAYOUT=fs
			ERROR   | redis-server  | /etc/redis/redis.conf   | dir %s
			ERROR   | valkey-server | /etc/valkey/valkey.conf | dir %s
			ERROR   | mysql         | /etc/mysql/conf.d/a.cnf | datadir = %s
			ERROR   | mariadb       | /etc/mysql/conf.d/a.cnf | datadir=/srv/db/t~innodb_log_group_home_dir = %s
			ERROR   | mariadb       | /etc/mysql/conf.d/a.cnf | datadir=/srv/db/t~innodb-data-home-dir=%s
			ERROR   | mysql         | /etc/mysql/conf.d/a.cnf | datadir=/srv/db/t~loose_innodb_undo_directory=%s
			ERROR   | mariadb       | /etc/mysql/conf.d/a.cnf | datadir=/srv/db/t~aria_log_dir_path = %s # fast
			ERROR   | postgresql@15-main | /etc/postgresql/15/main/conf.d/a.conf | data_directory = '%s'
			""")
	void aDirectoryThatAFileNamesMustMove(Severity severity, String unit, String file, String lines) {
		String design = add(DangerCases.STORED.replace("mariadb", unit),
				"raw " + file + " at file '''\n" + lines.replace('~', '\n') + "\n'''");
		assertEquals(List.of(severity), severities(design.formatted("/fast/a"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(design.formatted("/srv/db/a"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aServerThatTakesNoWritesHasNothingToLose() {
		String design = add(DangerCases.DATABASE.replace("mariadb", "vsftpd"),
				"raw /etc/vsftpd.conf at file \"write_enable=NO\"");
		assertEquals(List.of(Severity.WARNING), severities(design, Code.DATA_STAYS_BEHIND));
	}

	/** A stored design gets no constraint that its running cluster lacks. */
	@Test
	void theDirectoryOfRedisTiesItToNoMount() {
		String design = add(Designs.read("examples/gfs2.cluster"), "service kv { start systemd redis-server }\n"
				+ "raw /etc/redis/redis.conf at file \"dir /shared/redis\"").replace("stack el9", "stack debian12");
		List<String> orders = CibTree.view(Designs.effective(design)).section("constraints").stream()
				.map(order -> order.id()).filter(id -> id.startsWith("order-shared-clone-")).toList();
		assertEquals(List.of("order-shared-clone-vm1", "order-shared-clone-vm2"), orders);
	}

	@Test
	void aTargetNeedsADeviceThatItsNodesShare() {
		String bare = DangerCases.DATABASE.replace("mariadb", "tgt");
		assertEquals(List.of(Severity.ERROR), severities(bare, Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(add(bare, "disk mapper/san size 1TB"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aFileThatOnlyTunesADatabaseLeavesItsTablesWhereTheyAre() {
		String design = add(DangerCases.STORED, "raw /etc/mysql/conf.d/a.cnf at file \"%s\"");
		assertEquals(List.of(Severity.ERROR),
				severities(design.formatted("innodb_log_group_home_dir=/srv/db/redo"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(design.formatted("!include /srv/db/my.cnf"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aRedoLogOnTheCommandLineMustMoveEvenAmongTheNodesLogs() {
		String design = DangerCases.STORED.replace("start systemd mariadb", "start agent m { type ocf:heartbeat:mysql"
				+ " option datadir /srv/db/t  option additional_parameters \"--innodb-log-group-home-dir=%s\" }");
		assertEquals(List.of(Severity.ERROR), severities(design.formatted("/var/log/mysql"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(design.formatted("/srv/db/redo"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(design.formatted("./redo"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void theFilesOfOtherInstancesDoNotCount() {
		String redis = DangerCases.STORED.replace("mariadb", "redis-server").replace("/srv/db", "/var/lib/redis");
		String sentinel = add(redis, "raw /etc/redis/sentinel.conf at file \"dir /var/sentinel\"");
		assertEquals(List.of(), severities(sentinel, Code.DATA_STAYS_BEHIND));
		String instance = """
				service N { start fs N { device /dev/N  mountpoint /srv/N  start mysql N { datadir /srv/N/t } } }
				raw /etc/mysql/N.cnf at file "innodb_undo_directory=/srv/N/undo"
				""";
		assertEquals(List.of(), severities(ResultCase.with(instance.replace("N", "one") + instance.replace("N", "two")),
				Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aStatementCoversOnlyItsOwnServiceAndPath() {
		String shared = DangerCases.DATABASE.replace("service db {", "service db { shared-path /var/lib");
		assertEquals(List.of(), severities(shared, Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(shared, Code.RUN_BY_ROOT));
		assertEquals(List.of(Severity.ERROR),
				severities(shared.replace("/var/lib", "/var/lib/my"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(Severity.ERROR),
				severities(add(shared, "primitive cache systemd:redis-server"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void dataThatStaysOnItsNodeOrMovesIsNoProblem() {
		assertEquals(List.of(), severities(ResultCase.with("service db per node { start systemd mariadb }\n"),
				Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(DangerCases.STORED.replace("/srv/db", "/var/lib/mysql"),
				Code.DATA_STAYS_BEHIND));
	}

	@ParameterizedTest
	@CsvSource({ "debian12, /var/lib/mongodb, /var/lib/mongo", "el9, /var/lib/mongo, /var/lib/mongodb" })
	void theUsualDirectoryIsThatOfTheStacksPackage(String stack, String usual, String foreign) {
		String design = DangerCases.STORED.replace("debian12", stack).replace("mariadb", "mongod");
		assertEquals(List.of(), severities(design.replace("/srv/db", usual), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(Severity.WARNING), severities(design.replace("/srv/db", foreign), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aDirectoryThatAnUnreadFileMaySetIsAGuess() {
		assertEquals(List.of(Severity.ERROR), severities(DangerCases.STORED, Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(Severity.WARNING),
				severities(add(DangerCases.STORED, "manages resources, corosync"), Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(Severity.WARNING),
				severities(DangerCases.STORED.replace("mariadb", "mongod"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void aDatabasesImageWithoutAVolumeIsAGuess() {
		String container = ResultCase.with("primitive db podman { params image=\"docker.io/library/postgres:16\" }\n");
		assertEquals(List.of(Severity.WARNING), severities(container, Code.DATA_STAYS_BEHIND));
		assertEquals(List.of(), severities(container.replace("postgres", "nginx"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void whatRestsOnLinesThatWereNotImportedIsAGuess() {
		assertEquals(List.of(Severity.WARNING),
				severities(add(DangerCases.DATABASE, "not-imported lines"), Code.DATA_STAYS_BEHIND));
	}

	@Test
	void noSuchLineCouldCloseAFileOrAPort() {
		String design = add(DangerCases.DATABASE, "not-imported lines  service cache { start systemd memcached }\n"
				+ "raw /etc/shop/db at file mode 0644 \"password = @SECRET(db)@\"");
		assertEquals(List.of(Severity.ERROR), severities(design, Code.SECRET_READABLE));
		assertTrue(severities(design, Code.CLIENTS_MISSING).contains(Severity.ERROR));
	}

	@Test
	void curingOneDangerDoesNotExcuseAnother() {
		ParsedDesign earlier = validate(DangerCases.DATABASE);
		assertEquals(List.of(), validate(add(DangerCases.DATABASE, "totem { token 7s }")).errorsBeyond(earlier));
		assertEquals(List.of(Code.DATA_STAYS_BEHIND), validate(DangerCases.DATABASE.replace("mariadb", "redis-server"))
				.errorsBeyond(earlier).stream().map(Finding::code).toList());
	}

	@Test
	void theEndOfAChainThatCannotFailOverIsNamed() {
		String chain = DangerCases.STORED.replaceFirst("(?s)start ip .*mariadb } }", "")
				.replace("on nic eth0 cluster", "on nic eth0 cluster  network lan 10.1.0.0/24 on nic eth1")
				.replace("nic eth0  method", "nic eth0  nic eth1  method");
		chain = add(chain, "service mail { runs-with service:db  start systemd postfix }\n"
				+ "service front { runs-with service:mail  start ip 10.1.0.60/24 { monitor-link yes } }");
		assertEquals(List.of(Severity.WARNING), severities(chain, Code.FOLLOWER_PINNED));
		assertEquals(List.of(), severities(chain.replace("debian12", "debian13"), Code.FOLLOWER_PINNED));
		assertEquals(List.of(), severities(chain.replace("service:mail", "service:db"), Code.FOLLOWER_PINNED));
	}

	private static String add(String design, String statement) {
		int end = design.lastIndexOf('}');
		return design.substring(0, end) + statement + "\n}\n";
	}

	private static ParsedDesign validate(String text) {
		return Designs.LANGUAGE.validate(text);
	}

	private static List<Severity> severities(String text, Code code) {
		return validate(text).findings().stream().filter(finding -> finding.code() == code).map(Finding::severity)
				.toList();
	}
}
