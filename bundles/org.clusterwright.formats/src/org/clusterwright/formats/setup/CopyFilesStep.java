package org.clusterwright.formats.setup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.DataLines;

/** The step that keeps a new file system from hiding files, and a removed one from uncovering stale ones. */
public final class CopyFilesStep implements NativeFormat {
	public static final String NAME = "44-copy-files.sh";
	/** What every step script begins with, as far as a copy needs it. */
	static final String PRELUDE = "set -eu\nexport LC_ALL=C\nsay() { printf '%s\\n' \"$*\"; }\n"
			+ "die() { say \"$*\" >&2; exit 1; }\n";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return CibTree.of(cluster).all().filter(element -> element.value("type").equals(Optional.of("Filesystem"))
				&& !cluster.nodes().isEmpty()).limit(1).<NativeFile>map(_ -> {
					Origin fixed = new Origin.Default(cluster.design(), "mount(8)");
					StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed,
							List.of("Copies the files at a mount point to or from a service's file system."), "");
					script.out().put(fixed, program());
					return script.finish(NAME);
				}).toList();
	}

	/** @param mode as in the script's usage */
	public static String call(String mode, String... operands) {
		return command(NAME, mode, operands);
	}

	static String command(String script, String mode, String... operands) {
		return "sh steps/" + script + " " + mode + Stream.of(operands).map(word -> " " + ShellWords.quote(word))
				.collect(Collectors.joining());
	}

	/** The script for a node that has no bundle. */
	public static String standalone() {
		return PRELUDE + program();
	}

	/** The last part runs the functions of the others. */
	private static String program() {
		return Stream.of("watch", "read", "record", "seals", "obstacles", "target", "files")
				.map(part -> body("copy-" + part + ".sh")).collect(Collectors.joining());
	}

	static String body(String script) {
		return DataLines.script(CopyFilesStep.class, script);
	}
}
