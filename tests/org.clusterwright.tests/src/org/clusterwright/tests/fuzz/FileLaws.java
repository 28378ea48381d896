package org.clusterwright.tests.fuzz;

import static org.clusterwright.tests.fuzz.Laws.hold;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;

import org.clusterwright.cli.Main;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.drbd.DrbdParser;
import org.clusterwright.formats.hosts.HostsParser;
import org.clusterwright.formats.ifcfg.IfcfgParser;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.Growth;
import org.clusterwright.tests.TimeLimits;
import org.clusterwright.tests.Wait;
import org.clusterwright.tests.fuzz.Laws.Subject;
import org.xml.sax.InputSource;

/** What holds for what is made of a design: pictures, files, documents, and how the command line gives them out. */
final class FileLaws {
	private static final Pattern PROGRAM_TEXT = Pattern.compile("(?<![\\w/.-])null(?![\\w-])|Optional\\[|Effective\\[|\\{[0-9]\\}|%[0-9]\\$s");
	/** Sources files where no program can be found: whatever it says, something was run. */
	private static final String SOURCE = "for f in script-*; do [ ! -f \"$f\" ] || sh -n \"$f\"; done; PATH=/nowhere; for f in ifcfg-*; do [ ! -f \"$f\" ] || ( . ./\"$f\" ) || echo \"$f\"; done";
	private static final String READ_BY_READERS = "\"'\\\n={};# \tab";

	private static final ThreadMXBean TIMES = ManagementFactory.getThreadMXBean();

	private final Product product;

	FileLaws(Product product) {
		this.product = product;
	}

	void isDrawn(Subject subject) throws Exception {
		ParsedDesign design = subject.design();
		if (design.hasSyntaxErrors() || design.root().isEmpty()) {
			return;
		}
		EffectiveCluster cluster = Stacks.effective(design.root().get());
		for (Scene scene : List.of(StorageScene.of(cluster, subject.random().nextBoolean()), NetworkScene.of(cluster))) {
			product.draw(scene);
			wellFormed(SvgPicture.of(scene, Palette.LIGHT), "a picture");
		}
	}

	void isGenerated(Subject subject) throws Exception {
		ParsedDesign design = subject.design();
		if (design.hasErrors() || !(product.plan(design) instanceof Plan plan)) {
			return;
		}
		hold(contents(plan).equals(contents((Plan) product.plan(product.validate(subject.text())))), "the same design has the same files", "");
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				String where = tree.name() + file.path();
				Golden.assertTraced(where, file);
				String content = file.content().text();
				hold(content.isEmpty() || content.endsWith("\n"), "a file ends its last line", where);
				if (file.syntax() == NativeSyntax.XML) {
					wellFormed(content, file.path().text().replaceAll("[0-9]+", "N"));
				}
				PROGRAM_TEXT.matcher(content).results().map(MatchResult::group).forEach(w -> hold(subject.text().contains(w), "a file has no text of the program's own", where + ": " + w));
				reader(file).ifPresent(r -> isUnderstood(r, content, where));
			}
		}
		// Raw text goes through as it was written.
		if (subject.random().nextInt(8) == 0 && !subject.text().contains("raw")) {
			shellTakes(plan.trees().get(subject.random().nextInt(plan.trees().size())));
		}
		TraceIndex.of(design, plan).made(subject.random().nextInt(subject.text().length()), 0);
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		for (Document document : List.of(Manuals.runbook(cluster, plan, Optional.empty()), Manuals.testPlan(cluster, plan))) {
			wellFormed(document.html().replaceFirst("(?i)<!DOCTYPE[^>]*>", ""), "a document");
			PROGRAM_TEXT.matcher(document.markdown()).results().map(MatchResult::group).forEach(w -> hold(subject.text().contains(w), "a document has no text of the program's own", w));
		}
	}

	private static List<String> contents(Plan plan) {
		return plan.trees().stream().flatMap(t -> t.files().stream().map(f -> t.name() + f.path() + " " + f.mode() + "\n" + f.content().text())).toList();
	}

	private static Optional<NativeReader<?>> reader(NativeFile file) {
		String path = file.path().text();
		return path.contains("/ifcfg-") ? Optional.of(new IfcfgParser()) : path.equals("/etc/hosts") ? Optional.of(new HostsParser())
				: path.startsWith("/etc/drbd") ? Optional.of(new DrbdParser()) : Optional.empty();
	}

	private static <T> void isUnderstood(NativeReader<T> reader, String content, String where) {
		hold(reader.read(content).errors().isEmpty(), "a generated file can be read", where + " " + reader.read(content).errors());
		isPrintedAsItWas(reader, content, where);
	}

	private static void wellFormed(String xml, String what) throws Exception {
		DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
		factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
		factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
		try {
			var builder = factory.newDocumentBuilder();
			builder.setErrorHandler(null);
			builder.parse(new InputSource(new StringReader(xml)));
		} catch (org.xml.sax.SAXException e) {
			hold(false, "well-formed: " + what, e.getMessage());
		}
	}

	private static void shellTakes(NodeTree tree) throws IOException, InterruptedException {
		try (Folder folder = new Folder()) {
			int number = 0;
			for (NativeFile file : tree.files()) {
				if (file.syntax() == NativeSyntax.SHELL || file.syntax() == NativeSyntax.IFCFG) {
					Files.writeString(folder.path().resolve((file.syntax() == NativeSyntax.SHELL ? "script-" : "ifcfg-") + number++), file.content().text());
				}
			}
			Process shell = new ProcessBuilder("sh", "-c", SOURCE).directory(folder.path().toFile()).redirectErrorStream(true).redirectInput(new File("/dev/null")).start();
			String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			Wait.forExit(shell);
			hold(said.isEmpty(), "the shell reads what is written for it", said);
		}
	}

	/** Seldom, since each run makes the language anew: alone and beside the tutorial's cluster, which may claim the same names and addresses. */
	void isTakenByTheCommandLine(Subject subject) throws IOException {
		if (subject.random().nextInt(60) != 0) {
			return;
		}
		try (Folder folder = new Folder()) {
			String design = Files.writeString(folder.path().resolve("a.cluster"), subject.text()).toString();
			String other = Files.writeString(folder.path().resolve("b.cluster"), Designs.tutorial()).toString();
			String out = folder.path().resolve("out").toString();
			boolean wrong = subject.design().hasErrors();
			runs(wrong, "validate", design);
			runs(wrong, "generate", design, "-o", out);
			if (!wrong) {
				runs(false, "generate", design, "-o", out);
				runs(false, "export", design, "-o", folder.path().resolve("bundles").toString());
			}
			run("validate", design, other);
		}
	}

	private static void runs(boolean wrong, String... words) {
		int exit = run(words);
		hold(exit == (wrong ? 1 : 0), "the command line exits as the design is: " + words[0], "exit code " + exit);
	}

	private static int run(String... words) {
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int exit = Main.run(words, InputStream.nullInputStream(), OutputStream.nullOutputStream(), err);
		hold(exit < 2, "the command line does not fail: " + words[0], err.toString(StandardCharsets.UTF_8));
		return exit;
	}

	/** A short piece again and again, up to a size at which anything but one pass over the text is felt. */
	void areReadInTime(Subject subject) {
		Random random = subject.random();
		if (random.nextInt(10) != 0) {
			return;
		}
		StringBuilder piece = new StringBuilder(random.nextBoolean() ? "A=" : "");
		for (int i = random.nextInt(10); i >= 0; i--) {
			piece.append(READ_BY_READERS.charAt(random.nextInt(READ_BY_READERS.length())));
		}
		String text = piece.toString().repeat(200_000 / piece.length());
		for (NativeReader<?> reader : List.of(new IfcfgParser(), new HostsParser(), new DrbdParser())) {
			String slow = "slow: " + reader.getClass().getSimpleName();
			hold(Growth.isLinear(piece.toString(), text.length(), t -> isPrintedAsItWas(reader, t, piece.toString())),
					slow, "not linear for many of " + piece);
			if (TimeLimits.APPLY) {
				long began = TIMES.getCurrentThreadCpuTime();
				isPrintedAsItWas(reader, text, piece.toString());
				long millis = (TIMES.getCurrentThreadCpuTime() - began) / 1_000_000;
				hold(millis < 1000, slow, millis + " ms for many of " + piece);
			}
		}
	}

	private static <T> void isPrintedAsItWas(NativeReader<T> reader, String text, String what) {
		hold(reader.print(reader.read(text).tree()).equals(text), "what is read is printed as it was", what);
	}
}
