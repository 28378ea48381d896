package org.clusterwright.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.PlacedLineChecks;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/** Designs for tests, and the repository's own files. One language for all tests. */
public final class Designs {
	public static final ClusterLanguage LANGUAGE = new ClusterLanguage(PlacedLineChecks::in);

	/** The formats and steps of the tutorial's stack. */
	public static final List<NativeFormat> FORMATS = NativeFormats.of(Stacks.named(StackName.RHCS3));

	private Designs() {
	}

	/** The top of the repository, which is the working directory or above it. */
	public static Path root() {
		Path start = Path.of(System.getProperty("clusterwright.root", "")).toAbsolutePath();
		return Stream.iterate(start, Objects::nonNull, Path::getParent)
				.filter(folder -> Files.exists(folder.resolve("targetplatform/clusterwright.target"))).findFirst()
				.orElseThrow(() -> new IllegalStateException("run the tests inside the repository, not in " + start));
	}

	public static String read(String path) {
		try {
			return Files.readString(root().resolve(path));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	public static String tutorial() {
		// Tests want to see every problem that the tutorial's cluster has.
		return read("examples/an-clusterA.cluster").replaceFirst("\n    silence .*\n", "");
	}

	/** The effective values of a design; fails when the text has syntax errors or dangling references. Other findings do not matter here. */
	public static EffectiveCluster effective(String text) {
		ParsedDesign parsed = LANGUAGE.validate(text);
		List<Finding> broken = parsed.findings().stream().filter(f -> f.code().name().matches("SYNTAX|UNRESOLVED_REFERENCE")).toList();
		if (!broken.isEmpty()) {
			throw new AssertionError("not a readable design: " + broken.get(0).place() + " " + broken.get(0).message());
		}
		return Stacks.effective(parsed.root().orElseThrow());
	}

	/** The codes of all findings of a design, in the order of their places: {@code "two-node-votes"}. */
	public static List<String> codes(String text) {
		return LANGUAGE.validate(text).findings().stream().map(f -> f.code().id()).toList();
	}

	/** The body in a cluster, for rules that need only a part. */
	public static String cluster(String body) {
		return "cluster test version 1 {\n" + body.indent(4) + "}\n";
	}
}
