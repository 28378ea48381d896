package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.forms.RepositoryProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.repository.ArmoredKeys;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** A design's own repositories: their problems, files, packages, steps and forms. */
class VendorRepositoryTest {
	static final String KEY = Designs.read("testdata/repositories/vendor.asc");
	/** As gpg --show-keys prints it. */
	private static final String FINGERPRINT = "A6EF3AD5EAC131063AEF690E9335C00BB6AED621";
	/** The primary key of version 6 in appendix A.3 of RFC 9580. */
	private static final String SECOND_KEY = "xioGY4d/4xsAAAAg+U2nu0jWCmHlZ3BqZYfQMxmZu52JGggkLq2EVD34laM=";
	private static final String SECOND_FINGERPRINT = "CB186C4F0609A697E4D52DFA6C722B0C1F1E27C18A56708F6525EC27BAD9ACC9";
	private static final String URL = "https://packages.example.com/stable";
	private static final String VENDOR = repository(URL, "", KEY);

	static String repository(String url, String more, String key) {
		return "repository vendor {\nurl \"" + url + "\"\npackages shop\n" + more + "\nkey '''\n" + key.indent(8)
				+ "'''\n}";
	}

	static String text(String stack, String statements) {
		return Designs.read("examples/nfs.cluster").replaceFirst("stack \\w+",
				Matcher.quoteReplacement("stack " + stack + "\n" + statements));
	}

	static Design design(String stack, String statements) {
		return SimulatedCluster.design(text(stack, statements));
	}

	private static String errors(String text) {
		return Designs.LANGUAGE.validate(text).findings().stream().filter(Finding::isError).map(Finding::message)
				.collect(Collectors.joining("\n"));
	}

	private static void assertError(String words, String statements) {
		String errors = errors(text("debian12", statements));
		assertTrue(errors.contains(words), errors);
		assertFalse(errors.contains("hunter2"), errors);
	}

	@Test
	void mistakesAreNamed() {
		assertError("has no 'key'", "repository vendor { url \"" + URL + "\" }");
		assertError("has no 'url'", "repository vendor { }");
		assertError("a private key", VENDOR.replace("PUBLIC", "PRIVATE"));
		assertError("not a public key", repository(URL, "", URL + "/key.asc"));
		assertError("damaged", repository(URL, "", KEY.replaceFirst("(\nm.*\n).*\n", "$1")));
		assertError("damaged", repository(URL, "", KEY.replaceFirst(".*\n=.*\n", "")));
		assertError("write the URL as", VENDOR.replace("https://", ""));
		assertError("has a login", VENDOR.replace("://", "://me:hunter2@"));
		assertError("line break", VENDOR.replace("stable", "stable\\nTrusted: yes"));
		assertError("without spaces", repository(URL, "suite \"a\\nTrusted: yes\"", KEY));
		assertError("has no components", repository(URL, "components main", KEY));
		assertError("a name of letters", VENDOR.replace("vendor", "a+b"));
		assertError("raw text cannot", VENDOR + "\nraw /etc/apt/keyrings/clusterwright-vendor.asc at file \"x\"");
		assertError("already comes from 'vendor'", VENDOR + VENDOR.replace("vendor", "second"));
		assertTrue(Designs.codes(text("el9", VENDOR + VENDOR)).contains("duplicate-name"));
		assertTrue(Designs.codes(text("el9", repository(URL, "suite a", KEY))).contains("unknown-parameter"));
		assertTrue(Designs.codes(text("rhcs3", VENDOR)).contains("repository-unsupported"));
		assertTrue(Designs.codes(text("other", VENDOR)).contains("repository-unsupported"));
	}

	private static String runByRoot(String statements) {
		return Designs.LANGUAGE.validate(text("debian12", statements)).findings().stream()
				.filter(finding -> finding.code() == Code.RUN_BY_ROOT).map(finding -> finding.args().getFirst())
				.collect(Collectors.joining("\n"));
	}

	@Test
	void itIsPointedOutAsGivingRoot() {
		String note = "any package from " + URL + ", so the owner of %s can run anything as root";
		String known = "the key " + FINGERPRINT;
		String unknown = "a key whose fingerprint cannot be read";
		assertEquals(note.formatted(known), runByRoot(VENDOR));
		assertEquals(note.formatted(known), runByRoot(VENDOR + "\nsilence { run-by-root ours }"));
		assertEquals(note.formatted(unknown), runByRoot(repository(URL, "", "no key")));
		assertEquals("any package from " + URL + ", which has no key",
				runByRoot("repository vendor { url \"" + URL + "\" }"));
		assertFalse(runByRoot(VENDOR.replace("://", "://me:hunter2@")).contains("hunter2"));

		// A second key cannot hide behind the first, in a block of its own or in a compressed packet.
		assertEquals(note.formatted(known + " or the key " + SECOND_FINGERPRINT),
				runByRoot(repository(URL, "", KEY + armored(SECOND_KEY))));
		String packets = KEY.replaceAll("(?m)^[-=].*|\n", "");
		assertEquals(note.formatted(known + " or the key " + SECOND_FINGERPRINT),
				runByRoot(repository(URL, "", armored(packets, SECOND_KEY))));
		assertEquals(note.formatted(known + " or " + unknown),
				runByRoot(repository(URL, "", armored(packets, "yAEA"))));
	}

	private static String armored(String... parts) {
		ByteArrayOutputStream packets = new ByteArrayOutputStream();
		Stream.of(parts).map(Base64.getDecoder()::decode).forEach(packets::writeBytes);
		return "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n" + Base64.getEncoder().encodeToString(packets.toByteArray())
				+ "\n-----END PGP PUBLIC KEY BLOCK-----\n";
	}

	@Test
	void whoeverAddsItIsWarned() throws IOException {
		Design without = design("debian12", "");
		Design with = design("debian12", VENDOR.replace("packages shop", ""));
		String root = "The owner of the key " + FINGERPRINT + " can run anything as root on the nodes.";
		String warning = "The nodes will trust the repository vendor at " + URL + ". " + root;
		ChangePlan plan = Answers.offline(without, with);
		assertEquals(List.of(warning), plan.warnings());
		assertTrue(plan.steps().getFirst().notes().contains(warning));
		assertTrue(plan.undoSentence().contains("as root"), plan.undoSentence());
		assertTrue(Answers.procedure(plan, without, with).markdown().replaceAll("[\\s>]+", " ").contains(root));
		assertTrue(BuildSteps.of(with.cluster()).find("repository-vendor").orElseThrow().text().contains(root));
		assertEquals(List.of(), Answers.offline(with, without).warnings());
	}

	@Test
	void theKeywordIsStillANameAndAValue() {
		assertFalse(Designs.LANGUAGE.parse("""
				cluster @ {
					domain @
					host @ 192.0.2.1 named @
					node @ { disk @ }
					service @ { packages @  start systemd @ { @ @  option @ @ } }
					primitive @ systemd:git a=@
					order @ then (@ b)
					repository @ { packages @ }
					configure cib { @ @ }
				}""".replace("@", "repository")).hasSyntaxErrors());
	}

	@Test
	void keysComeOutAsGpgExportsThem() {
		String headed = KEY.replace("\n\n", "\nVersion: GnuPG v2 (GNU/Linux)\n\n");
		for (String pasted : List.of(headed, headed.replace('\n', ' '), KEY.replace("\n", "\r\n\t"),
				KEY.replaceFirst("\n=.*", ""), "The vendor's key:\n" + KEY)) {
			assertEquals(KEY, ArmoredKeys.normalize(pasted));
		}
		assertEquals(KEY + KEY, ArmoredKeys.normalize(KEY + headed));
	}

	@Test
	void theNodesCopyOfTheDesignKeepsTheKey() {
		// Base64 can end like this by chance.
		String text = text("debian12", repository(URL, "", KEY.replaceFirst(".*\n=", "abcpwd==\n=")));
		assertEquals(text, new WrittenPasswords(Designs.LANGUAGE.parse(text)).maskedText());
	}

	@Test
	void filesBelongToThePackages() {
		Design debian = design("debian12", repository(URL, "suite bookworm  components main, extra", KEY));
		assertFile(debian, "/etc/apt/keyrings/clusterwright-vendor.asc", KEY);
		assertFile(debian, "/etc/apt/sources.list.d/clusterwright-vendor.sources", """
				Types: deb
				URIs: https://packages.example.com/stable
				Suites: bookworm
				Components: main extra
				Signed-By: /etc/apt/keyrings/clusterwright-vendor.asc
				""");
		Design el = design("el9", repository(URL + "/$basearch", "", KEY));
		assertFile(el, "/etc/pki/rpm-gpg/clusterwright-vendor.asc", KEY);
		assertFile(el, "/etc/yum.repos.d/clusterwright-vendor.repo", """
				[clusterwright-vendor]
				name=vendor
				baseurl=https://packages.example.com/stable/$basearch
				enabled=1
				gpgcheck=1
				gpgkey=file:///etc/pki/rpm-gpg/clusterwright-vendor.asc
				""");
	}

	private static void assertFile(Design design, String path, String text) {
		assertEquals(text, design.text("node1", path));
		assertEquals(0644, design.file("node1", path).orElseThrow().installedMode());
		assertEquals(ManagedPart.PACKAGES, ManagedFiles.partOf(path));
	}

	@Test
	void noSourceIsGuessed() {
		Map.of("el9", "base", "debian12", "main").forEach((stack, own) -> {
			String statements = VENDOR.replace("shop", "shop, pcs") + "\nservice s { packages shop, till, rsync }";
			Map<String, String> sources = Designs.effective(text(stack, statements)).packages().stream()
					.collect(Collectors.toMap(RequiredPackage::name, RequiredPackage::source));
			assertEquals(List.of("vendor", "vendor", "not known", own),
					Stream.of("shop", "pcs", "till", "rsync").map(sources::get).toList());
		});
	}

	@Test
	void repositoriesComeBeforePackages() throws IOException {
		Design without = design("debian12", "");
		Design with = design("debian12", VENDOR);
		for (ChangePlan plan : List.of(BuildCoverageTest.build(with, Map.of()), Answers.offline(without, with))) {
			assertEquals(List.of("Set up repositories", "Install packages"), titles(plan).subList(0, 2));
		}
		Design renamed = design("debian12", VENDOR.replace("vendor", "other"));
		assertEquals(List.of("Set up repositories"), titles(Answers.offline(with, renamed)));
		assertEquals(List.of("Remove repositories"), titles(Answers.offline(with, without)));
		assertEquals(List.of(), titles(Answers.offline(with, with)));
	}

	private static List<String> titles(ChangePlan plan) {
		return plan.steps().stream().map(Step::title).toList();
	}

	@Test
	void formsAddChangeRenameAndRemoveIt() {
		FormEdit add = FormEdits.of(FormArea.SERVICES).stream().filter(edit -> edit.id().equals("add-repository"))
				.findFirst().orElseThrow();
		Map<String, String> typed = Map.of("URL", URL, "Suite", "bookworm", "Packages", "shop, till", "Key",
				Designs.root().resolve("testdata/repositories/vendor.asc").toAbsolutePath().toString());
		String before = text("debian12", "");
		String added = edit(before,
				(design, decisions) -> add.apply(design, Optional.empty(), new Entries(typed, decisions)));
		assertTrue(added.contains("key '''\n" + KEY + "'''"), added);
		String changed = edit(added, (design, _) -> {
			Repository repository = Statements.all(design, Repository.class).getFirst();
			assertTrue(RepositoryProperty.KEY.complaint(repository, KEY.replace("PUBLIC", "PRIVATE")).isPresent());
			FormFields.NAME.write(repository, "other");
			RepositoryProperty.URL.write(repository, URL + "2");
			RepositoryProperty.KEY.write(repository, RepositoryProperty.KEY.written(repository).orElseThrow() + KEY);
		});
		assertEquals(added.replace("vendor1", "other").replace(URL, URL + "2").replace(KEY, KEY + KEY), changed);
		assertEquals(before, edit(changed,
				(design, decisions) -> Removal.remove(Statements.all(design, Repository.class).getFirst(), decisions)));
	}

	private static String edit(String text, BiConsumer<Cluster, Decisions> change) {
		String edited = GuidedEdit.of(Designs.LANGUAGE, text, Map.of(), change).text();
		assertEquals("", errors(edited));
		return edited;
	}
}
