package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A design without its passwords leaves them as the cluster has them. */
class MaskedDesignTest {
	private static final String NFS = Designs.read("testdata/machines/nfs.cluster");
	private static final String WRITTEN = NFS.replaceAll("(?m)(fence-device (pdu\\d) .*)secret pdu", "$1\"of-$2\"");
	private static final String APP = "/etc/app";

	/** As in a second rollback: both designs come from the journal, and differ in the order of two devices. */
	@Test
	void writtenPasswordsStayWithTheirDevices() {
		String text = NFS.replaceAll("(?m)(fence-device (pdu\\d) .*)secret pdu", "$1\"of-$2\"");
		String swapped = text.replaceFirst("(?m)(^ *fence-device pdu1 .*\n)( *fence-device pdu2 .*\n)", "$2$1");
		CibElement filled = new CibSecrets(cib(StoragePlan.design(swapped).textWithoutPasswords()),
				Optional.of(cib(StoragePlan.design(text).textWithoutPasswords())))
				.fill(SecretSource.NONE, Optional.of(cib(text)), SecretSource.NONE);
		assertEquals("of-pdu1", filled.all("primitive").filter(device -> device.id().contains("pdu1")).findFirst()
				.orElseThrow().pair("instance_attributes", "password").orElseThrow().get("value"));
	}

	private static CibElement cib(String design) {
		return CibElement.parse(StoragePlan.design(design).text("node1", SimulatedCluster.CIB)).orElseThrow();
	}

	@Test
	void aSavedPlanHoldsNoPassword() {
		String text = edited(NFS, "    failover-domain ", """
				    configure cib {
				        primitive one { agent ocf:heartbeat:mysql  params { replication_passwd Leak1x } }
				        primitive two { agent ocf:heartbeat:Filesystem  params { options "user=a,password=Leak2x" } }
				    }
				    raw /etc/app.conf at file "password=Leak3x"
				    service share {
				        start netfs share { host 192.168.10.9  export /s  mountpoint /s  fstype cifs
				            options "user=a,password=Leak4x" }
				    }
				    failover-domain\s""");
		assertEquals(List.of(), StoragePlan.design(text).textWithoutPasswords().lines()
				.filter(line -> line.contains("Leak")).toList());
	}

	private static String with(String statements) {
		return edited(NFS, "    failover-domain ", statements + "\n    failover-domain ");
	}

	private static Design withFile(String text) {
		return design(with("raw " + APP + " at file '''" + text + "\n'''"));
	}

	private static Design masked(Design design) {
		return design(design.textWithoutPasswords());
	}

	private static String filled(String design, String base, String live) {
		return new CibSecrets(cib(design), Optional.of(cib(base)))
				.fill(SecretSource.NONE, Optional.of(cib(live)), SecretSource.NONE).xml();
	}

	/** What becomes of /etc/app on a node that has this text in it. */
	static Optional<FileChange> change(Design previous, Design next, String text) {
		Map<String, String> sections = new HashMap<>(OfflineState.of(previous, next).nodes().getFirst().sections());
		sections.put("file " + APP, text);
		return new FileComparison(next, Optional.of(previous)).of(new SurveyedNode("node1", sections))
				.stream().filter(change -> change.path().equals(APP)).findFirst();
	}

	@Test
	void aStandInIsNamedAfterItsOwnerAndParameter() {
		assertEquals(WRITTEN.replaceAll("\"of-(pdu\\d)\"", "secret literal-password-$1.password"),
				design(WRITTEN).textWithoutPasswords());
	}

	@Test
	void theStackThatItIsReadForChangesNothing() {
		for (StackName stack : StackName.values()) {
			assertEquals(design(WRITTEN).textWithoutPasswords(),
					new WrittenPasswords(Designs.LANGUAGE.on(stack).parse(WRITTEN)).maskedText(), stack::toString);
		}
	}

	@Test
	void aGuestsInstallationSourceStaysValid() {
		Design design = design(Designs.tutorial().replaceFirst("\\binstall \"?/\\S*", "install \"http://a:Zq@h/os\""));
		assertTrue(masked(design).parsed().text().contains("http://a:@SECRET("));
	}

	@Test
	void numberedStandInsGoByTheirPlace() {
		String numbered = WRITTEN.replaceAll("\"of-pdu(\\d)\"", "secret literal-password-$1");
		String reversed = WRITTEN.replace("\"of-pdu1\"", "secret literal-password-2")
				.replace("\"of-pdu2\"", "secret literal-password-1");
		assertEquals(cib(WRITTEN).xml(), filled(numbered, reversed, WRITTEN));
		assertTrue(filled(numbered.replace("pdu1", "pdu3"), numbered, WRITTEN).contains("(literal-password-1)"));
		assertTrue(design(WRITTEN).isStoredAs(numbered));
		assertFalse(design(WRITTEN).isStoredAs(edited(numbered, "delay 15s", "delay 20s")));
	}

	@Test
	void theOptionsAroundAPasswordAreRolledBack() {
		String text = with("service share { start netfs share { host 192.168.10.9  export /s  mountpoint /s"
				+ "  fstype cifs  options \"user=a,password=Zq1,vers=2.1\" } }");
		String live = edited(text, "Zq1,vers=2.1", "Zq2,vers=3.0");
		assertEquals(cib(edited(text, "Zq1", "Zq2")).xml(), filled(design(text).textWithoutPasswords(), live, live));
	}

	@ParameterizedTest
	@ValueSource(strings = {"password=Zq Zq\nport=1", "a { secret = \"Zq \\\" Zq\" }", "requirepass Zq", "  token: Zq",
			"{\"api_key\": \"Zq\"}", "<password>Zq</password>", "url https://a:Zq@host/", "# the password is Zq",
			"[a]\npass=Zq1\n[b]\npass=Zq2", "-----BEGIN PRIVATE KEY-----\nZq1\nZq2\n-----END PRIVATE KEY-----\nend"})
	void aFileStaysAsItIs(String text) {
		Design design = withFile(text);
		Design masked = masked(design);
		assertFalse(masked.parsed().text().contains("Zq"), masked.text("node1", APP));
		assertEquals(masked.parsed().text(), masked.textWithoutPasswords());
		assertEquals(design.file("node1", APP).orElseThrow().mode(), masked.file("node1", APP).orElseThrow().mode());
		assertEquals(Optional.empty(), change(design, masked, design.text("node1", APP)));
		assertFalse(change(design, design, "").orElseThrow().diff().contains("Zq"));
	}

	@ParameterizedTest
	@CsvSource({"[a] pass=Zq port=1, [a] pass=Zq port=2, 0", "[a] pass=Zq1, [b] pass=Zq2, 1", "port=1, pass=Zq, 1",
			"[a] pass=Zq1 [b] pass=Zq2, [b] pass=Zq2 [a] pass=Zq1, 2"})
	void aPasswordWithoutASurePlaceIsAskedFor(String before, String after, int asked) {
		Design live = withFile(before.replace(' ', '\n'));
		assertEquals(asked, change(masked(live), masked(withFile(after.replace(' ', '\n'))), live.text("node1", APP))
				.orElseThrow().missingSecrets().size());
	}

	@Test
	void commentsAreMaskedAndLinesKeepTheirNumbers() {
		String text = with("// fence-device old { passwd Zq login a }\n"
				+ "// password \"Zq\"\n/* passwd=Zq*/ raw /etc/app at file \"a\\n\npass=\\\"Zq\\\"\\nb\"");
		Design masked = masked(design(text));
		assertFalse(masked.parsed().text().contains("Zq"));
		assertEquals(text.lines().count(), masked.parsed().text().lines().count());
	}

	@Test
	void designsWithoutPasswordsStayAsTheyAre() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			for (Path file : files.filter(path -> path.toString().endsWith(".cluster")).toList()) {
				String text = Files.readString(file);
				assertEquals(text, new WrittenPasswords(Designs.LANGUAGE.parse(text)).maskedText());
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "stats auth admin:Leak1x", "user a insecure-password Leak1x",
			"define('DB_PASSWORD', 'Leak1x');", "password: |\n  Leak1x" })
	void aServersLoginIsMaskedAndKept(String line) {
		Design design = withFile(line);
		assertFalse(design.textWithoutPasswords().contains("Leak"));
		assertEquals(Optional.empty(), change(design, masked(design), design.text("node1", APP)));
	}

	@Test
	void aPairThatIsNamedByItsHeadIsMasked() {
		assertFalse(design(with("configure cib { primitive d { agent ocf:pacemaker:Dummy  "
				+ "params { nvpair passwd { value Leak1x } } } }")).textWithoutPasswords().contains("Leak"));
	}
}
