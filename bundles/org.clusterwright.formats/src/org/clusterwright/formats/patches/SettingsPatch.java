package org.clusterwright.formats.patches;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.formats.AwkWords;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/** A patch for a file of {@code name=value} lines. It sets the format's own lines and the design's raw lines, and leaves all others alone. */
public abstract class SettingsPatch implements EditableFormat, ImportableFormat {
	private static final String PROGRAM = """
			}

			function name(text) {
				if (text !~ /^[^=]+=/ || text ~ /^[ \\t]*[#;]/) return text
				sub(/=.*$/, "", text)
				gsub(/[ \\t]/, "", text)
				gsub(/\\//, ".", text)
				return text
			}

			function set(text) {
				if (!(name(text) in wanted)) order[++count] = name(text)
				wanted[name(text)] = text
			}

			{
				sub(/\\r$/, "")
				key = name($0)
				# A commented-out variable marks the place for its setting.
				if (!(key in wanted) && $0 ~ /^[ \\t]*#[ \\t]*[A-Z_]+=/) key = name(substr($0, index($0, "#") + 1))
				if (!(key in wanted) || key == $0) print
				else if (!(key in done)) print wanted[key]
				if (key in wanted) done[key] = 1
			}

			END {
				if (heading != "" && !(order[1] in done)) print heading
				for (i = 1; i <= count; i++) if (!(order[i] in done)) print wanted[order[i]]
			}
			""";

	private final NativePath target;
	private final String purpose;

	/** {@code purpose} is the first comment line of the patch. */
	protected SettingsPatch(NativePath target, String purpose) {
		this.target = target;
		this.purpose = purpose;
	}

	/** The lines that the design needs in the file. */
	protected abstract List<Effective<String>> settings(EffectiveCluster cluster);

	/** A comment for the node's file, written above the settings when they are appended. */
	protected Optional<String> heading(EffectiveCluster cluster) {
		return Optional.empty();
	}

	/** The lines for a node. A raw line replaces a generated one of the same name. */
	private Collection<Effective<String>> lines(EffectiveCluster cluster, RawFragments raw, Optional<EffectiveNode> node) {
		Map<String, Effective<String>> lines = new LinkedHashMap<>();
		settings(cluster).forEach(s -> lines.put(name(s.value()), s));
		raw.of(target, node).forEach(r -> r.getText().lines().filter(l -> !l.isBlank()).forEach(l -> lines.put(name(l), new Effective<>(l, RawFragments.origin(r)))));
		return lines.values();
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return files(cluster, (node, lines) -> {
			Origin reason = lines.iterator().next().origin();
			TracedWriter out = new TracedWriter().line(reason, "# " + purpose);
			out.line(reason, "# Existing settings are replaced, others are appended. Running it again changes nothing: awk -f THIS < FILE > NEW\n\nBEGIN {\n\tcount = 0");
			heading(cluster).ifPresent(h -> out.line(reason, "\theading = " + AwkWords.quote("# " + h)));
			lines.forEach(l -> out.line(l.origin(), "\tset(" + AwkWords.quote(l.value()) + ")"));
			return new NativeFile.Patch(target, out.put(reason, PROGRAM).finish(), node);
		});
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return files(cluster, (node, lines) -> {
			TracedWriter out = new TracedWriter();
			lines.forEach(l -> out.line(l.origin(), l.value()));
			return new NativeFile.Whole(target, 0644, NativeSyntax.PLAIN, out.finish(), node);
		});
	}

	private List<NativeFile> files(EffectiveCluster cluster, BiFunction<Optional<EffectiveNode>, Collection<Effective<String>>, NativeFile> print) {
		RawFragments raw = new RawFragments(cluster);
		return raw.versions(target).stream().flatMap(n -> Stream.of(lines(cluster, raw, n)).filter(l -> !l.isEmpty()).map(l -> print.apply(n, l))).toList();
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		Block owner = file.node().isPresent() ? node.design() : cluster.design();
		TracedEdits edits = new TracedEdits(this, cluster, node, file, edited).comparing(AwkWords::unwrapped);
		return edits.otherwise(line -> Stream.of(line).filter(l -> l.key().startsWith("set(\"") || l.key().matches("(?:\\w+\\.[\\w.-]+ *|[A-Z_0-9]+)=.*"))
				.map(l -> TracedEdits.keepRaw(AwkWords.unwrapped(l) + "\n", owner, target)).toList()).changes();
	}

	@Override
	public boolean wants(String path) {
		return path.equals(target.text()) || path.equals(NativeFile.Patch.pathFor(target).text());
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(target.text()));
	}

	private static String name(String line) {
		return line.split("=", 2)[0].strip().replace('/', '.');
	}

	private static String value(String line) {
		return line.contains("=") ? line.split("=", 2)[1].strip().replaceAll("\\s+", " ").replaceFirst("^\"(.*)\"$", "$1") : "";
	}

	/** The last line of each name counts. */
	@Override
	public List<NativeFact> facts(String path, String text) {
		Map<String, NativeFact> facts = new LinkedHashMap<>();
		AwkWords.lines(text).stream().filter(l -> !l.key().isEmpty() && !l.key().startsWith(";"))
				.forEach(l -> facts.put(name(l.key()), new NativeFact(name(l.key()), value(l.key()), l.offset(), l.length())));
		return List.copyOf(facts.values());
	}

	/** Keeps the settings that are neither generated nor stock as raw lines. */
	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		Map<String, String> generated = settings(draft.effective()).stream().collect(Collectors.toMap(s -> name(s.value()), s -> value(s.value())));
		RawLines raw = new RawLines(draft, target, files);
		for (FoundFile file : files) {
			Set<Integer> kept = facts(file.path(), file.text()).stream().filter(f -> !f.value().equals(generated.get(f.key())) && (file.alone() || !leftAlone(f)))
					.map(NativeFact::offset).collect(Collectors.toSet());
			List<NativeLine> lines = AwkWords.lines(file.text());
			IntStream.range(0, lines.size()).filter(i -> kept.contains(lines.get(i).offset())).forEach(i -> raw.addCommented(file, lines, i));
		}
		raw.keep();
	}
}
