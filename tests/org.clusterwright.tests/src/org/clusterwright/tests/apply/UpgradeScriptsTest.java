package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.plan.StackUpgrade;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the upgrade to Debian 13 in a directory, with stand-ins for the node's programs. */
@StartsPrograms
class UpgradeScriptsTest {
	private static final String CLONE = "clone workers { meta %s  primitive worker ocf:pacemaker:Dummy }";
	private static ChangePlan plan;

	@TempDir
	Path directory;
	private StagedNode node;
	private final List<String> warnings = new ArrayList<>();

	private static ChangePlan upgradeWith(String statement) throws IOException {
		Design old = SimulatedCluster.design(LivePlanTest.DESIGN.replace("debian12", "debian12\n" + statement));
		Design next = SimulatedCluster.design(LivePlanTest.DESIGN.replace("debian12", "debian13\n" + statement));
		return ChangePlanner.plan(new Draft.Inputs(next, Optional.of(old), OfflineState.of(old, next),
				SecretSource.NONE, true, false), Optional.empty()).plan();
	}

	@BeforeAll
	static void planOnce() throws IOException {
		plan = upgradeWith("");
	}

	@BeforeEach
	void stage() {
		node = new StagedNode(directory, "one")
				.silent("dpkg", "dpkg-query", "debconf-set-selections", "systemctl", "sshd", "cibadmin")
				.program("apt-config", "echo archives=$STATE/").program("apt-mark", "echo \"$MANUAL\"")
				.program("apt-get", """
						case $* in
						*--simulate*) printf "Inst base-files [12] (13 Debian [all])\\n$PLAN\\n" ;;
						*dist-upgrade*) note "$*"; ln -sf renamed etc/localtime ;;
						esac""");
		node.run("mkdir -p etc/apt etc/default var/cache/apt/trixie; touch etc/apt/sources.list", "").assertOk();
	}

	private Tool.Result run(String script) {
		return node.run(script.replaceAll("/(etc|var|run|sys)/", directory + "$0")
				.replaceAll("(?<!prepare |downloaded )/usr/sbin/", directory + "/bin/"), "");
	}

	/** Performs the step's first action that has the words. */
	private void perform(String title, String words) throws IOException {
		Site site = (Site) Proxy.newProxyInstance(Site.class.getClassLoader(), new Class<?>[] {Site.class},
				(_, method, arguments) -> {
					if (method.getName().equals("query")) {
						Tool.Result result = run((String) arguments[1]);
						return new NodeShell.Result(result.exit(), result.output(), "");
					} else if (method.getName().equals("warn")) {
						warnings.add((String) arguments[0]);
					}
					return null;
				});
		actions(title).filter(action -> action.toString().contains(words)).findFirst().orElseThrow().perform(site);
	}

	private static Stream<Action> actions(String title) {
		return plan.steps().stream().filter(step -> step.title().startsWith(title))
				.flatMap(step -> step.actions().stream());
	}

	private void assertStops(String title, String words, String reason) {
		String message = assertThrows(Refusal.class, () -> perform(title, words)).getMessage();
		assertTrue(message.contains(reason), message);
	}

	/** As when a person pastes them: a failure does not stop the next line. */
	private String paste(Function<DebianUpgrade, List<String>> commands) {
		return run(String.join("\n", commands.apply(new DebianUpgrade(List.of("pacemaker"))))).output();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			libapache2-mod-php8.2 | Remv libapache2-mod-php8.2 [1]\\nInst libapache2-mod-php8.4 | true
			libvirt0              | Purg libvirt0 [1]                                          | true
			libcurl3-gnutls       | Remv libcurl3-gnutls [1]\\nInst libcurl3t64-gnutls          | false
			fence-agents          | Remv fence-agents [1]\\nRemv automatic [1]                  | false
			""")
	void aPackageThatWasInstalledByHandStays(String name, String simulation, boolean stops) {
		node.with("MANUAL", name).with("PLAN", simulation);
		assertEquals(stops, paste(DebianUpgrade::download).contains("would remove " + name));
		assertEquals(!stops, node.calls().contains("dist-upgrade"));
		paste(DebianUpgrade::upgrade);
		assertEquals(!stops, node.calls().contains("dist-upgrade"));
	}

	@Test
	void oldTimeZonesStay() throws IOException {
		run("touch etc/Eastern etc/renamed; ln -s Eastern etc/localtime");
		paste(DebianUpgrade::upgrade);
		assertTrue(node.calls().contains(" tzdata-legacy "));
		assertEquals(Path.of("Eastern"), Files.readSymbolicLink(directory.resolve("etc/localtime")));
	}

	@ParameterizedTest
	@ValueSource(ints = {0, 255})
	void sshdRestartsOnlyIfItWouldComeUp(int exit) {
		node.program("sshd", "exit " + exit).program("dpkg", "policy-rc.d ssh restart && note allowed");
		paste(DebianUpgrade::upgrade);
		assertEquals(exit == 0, node.calls().contains("allowed"));
		assertEquals(exit == 0, node.calls().contains("try-restart"));
	}

	@Test
	void theDownloadedSshdRunsWithItsLibrariesAndTheNodesOptions() throws IOException {
		node.program("loader", "case $* in */usr/sbin/sshd*-t*ssh-dss) echo Bad key types; exit 255 ;; esac")
				.program("dpkg-deb", """
						case $1$2 in
						--field*) echo 'Depends: ucf, libc6 (>= 2.38)' ;;
						*/libc6_*) mkdir -p "$3/usr/lib/arch"; cp bin/loader "$3/usr/lib/arch/ld-linux.so.2" ;;
						esac""");
		run("""
				touch openssh-server_1%3a10.0p1-7_amd64.deb libc6_2.41-12_amd64.deb
				echo 'Inst openssh-server [1:9.2p1-2] (1:10.0p1-7 Debian:13.0/stable [amd64]) [ssh:amd64 ]
				Inst libc6 (2.41-12 Debian:13.0/stable [amd64])' > /var/cache/apt/trixie/plan""");
		perform("Download", "new sshd");
		assertEquals(List.of(), warnings);
		run("echo SSHD_OPTS=-oHostKeyAlgorithms=+ssh-dss > /etc/default/ssh");
		assertStops("Download", "new sshd", "Bad key types");
		assertEquals("plan\n", run("ls /var/cache/apt/trixie").output());
	}

	@Test
	void aProgramThatCannotRunYetIsNotChecked() throws IOException {
		perform("Download", "new sshd");
		assertTrue(warnings.getFirst().startsWith("one: Not checked: the new sshd"), warnings.toString());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			cat old.txt | cat new.txt                     | Orphan worker, Stop worker.
			cat old.txt | sed 's/ Stop / Restart /' new.txt | Restart worker
			cat old.txt | cat old.txt; exit 78            | does not accept
			cat old.txt | true                            | does not accept
			true        | cat old.txt                     | no answer
			cat old.txt | cat new-anonymous.txt           |
			cat new.txt | cat new.txt                     |
			""")
	void theNewSchedulerMayDisturbOnlyWhatTheOldOneDoes(String old, String next, String reason) throws IOException {
		node.with("RECORDED", Designs.root().resolve("testdata/upgrade").toString()).program("crm_simulate",
				"cd \"$RECORDED\"; if mkdir \"$STATE/asked\" 2> /dev/null; then " + old + "; else " + next + "; fi");
		if (reason == null) {
			perform("Ask the new scheduler", "");
		} else {
			assertStops("Ask the new scheduler", "", reason);
		}
	}

	@Test
	void needsOnOneFileSystemAddUp() {
		String script = DataLines.text(StackUpgrade.class, "upgrade.sh");
		node.program("df", "printf 'Filesystem Avail\\na 2500M\\n%s 2500M\\nc 300M\\n' $CACHE").with("CACHE", "a");
		assertTrue(run(script).output().contains("/var/cache/apt has 2500 MiB free and needs 3000"));
		node.with("CACHE", "b");
		assertFalse(run(script).assertOk().output().contains("space"));
	}

	@ParameterizedTest
	@CsvSource({"clone-node-max=2, true", "clone-node-max=1, false", "clone-node-max=2 globally-unique=false, false"})
	void aCloneThatWouldBecomeUniqueIsRefused(String meta, boolean isRefused) throws IOException {
		assertEquals(isRefused, upgradeWith(CLONE.formatted(meta)).obstacles().toString().contains("globally unique"));
	}

	@Test
	void theProcedureChecksTheServicesBeforeThePointOfNoReturn() {
		DocumentBuilder out = new DocumentBuilder().chapter("Steps");
		Stream.concat(actions("Ask"), actions("Empty two")).forEach(action -> action.describe(out));
		String text = out.build("", "").toString();
		assertTrue(text.matches("(?s).*Only the new scheduler.*standby --update on.*runs on another node"
				+ ".*standby --delete.*systemctl stop pacemaker.*"), text);
	}
}
