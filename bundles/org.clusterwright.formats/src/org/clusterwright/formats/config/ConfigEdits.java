package org.clusterwright.formats.config;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.ConfigDiff;
import org.clusterwright.model.config.ConfigDiff.Entry;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.edit.ConfigBlocks;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Leads an edited CIB or corosync.conf back to the design: to the statements that generated the changed lines if that has exactly the wanted effect, and
 * otherwise to statements in Pacemaker's words or the {@code configure} block.
 *
 * @param derive gives the file's tree without any overrides
 * @param sections the section of the design for each top-level word of the {@code configure} block that has one
 */
public record ConfigEdits(NativeFormat format, Function<String, ParsedConfig> parser, Function<EffectiveCluster, ConfigElement> derive,
		Map<String, String> sections) {
	/** Following the trace generates the file many times for each changed word. */
	private static final int LARGEST_TRACED = 16;

	/** As {@link EditableFormat#changes}. */
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		ParsedConfig wanted = parser.apply(edited);
		if (!wanted.errors().isEmpty()) {
			ReadError error = wanted.errors().getFirst();
			return List.of(NativeChange.of(error.place(), List.of(), "The file cannot be read: " + error.message() + ".", Optional.empty()));
		}
		int mismatch = Arrays.mismatch(file.content().text().toCharArray(), edited.toCharArray());
		Place place = Place.in(edited, Math.max(0, mismatch), 0);
		List<Entry> difference = difference(file, wanted);
		if (difference.isEmpty()) {
			return mismatch < 0 ? List.of() : List.of(NativeChange.spelling(place, "The layout is generated. Put comments in the design."));
		}
		List<DesignChange> traced = difference.stream().mapToInt(Entry::size).sum() <= LARGEST_TRACED && isTraceable(cluster, node, file, edited)
				? traced(cluster, node, file, edited) : List.of();
		List<DesignChange> ways = traced.isEmpty() ? List.of(override(cluster, file, wanted, difference)) : traced;
		return ways.stream().map(way -> NativeChange.of(place, List.of(way), "The design cannot express this.", Optional.empty())).toList();
	}

	private List<Entry> difference(NativeFile file, ParsedConfig wanted) {
		return ConfigDiff.between(wanted.file(), parser.apply(file.content().text()).root(), wanted.root());
	}

	private boolean isTraceable(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		EffectiveCluster copy = Stacks.effective(EcoreUtil.copy(cluster.design()));
		EffectiveNode twin = copy.nodes().get(cluster.nodes().indexOf(node));
		format.file(copy, node.name().value(), file.path()).ifPresent(own -> traced(copy, twin, own, edited).forEach(way -> way.change().run()));
		return format.file(Stacks.effective(copy.design()), node.name().value(), file.path()).filter(made -> difference(made, parser.apply(edited)).isEmpty()).isPresent();
	}

	private List<DesignChange> traced(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		List<DesignChange> parameters = difference(file, parser.apply(edited)).stream().filter(entry -> sections.containsKey(entry.key()))
				.flatMap(entry -> entry.body().stream().flatMap(value -> parameter(cluster, sections.get(entry.key()), value).stream())).toList();
		return !parameters.isEmpty() ? parameters
				: new TracedEdits(format, cluster, node, file, edited).changes().stream().flatMap(change -> change.ways().stream().limit(1)).toList();
	}

	/** A new line has no trace to follow. */
	private static Optional<DesignChange> parameter(EffectiveCluster cluster, String section, Entry entry) {
		String key = entry.key().replace('_', '-');
		return cluster.catalog().spec(section, key).flatMap(spec -> Lifting.designText(spec.type(), String.join(",", entry.values())))
				.map(text -> new DesignChange(Reach.HERE, section + ": " + key + " " + text, () -> Parameters.set(Parameters.section(cluster.design(), section), key, text)));
	}

	private DesignChange override(EffectiveCluster cluster, NativeFile file, ParsedConfig wanted, List<Entry> difference) {
		String subjects = difference.stream().limit(3).map(e -> (e.key() + " " + String.join(", ", e.values())).strip()).collect(Collectors.joining(", "))
				+ (difference.size() > 3 ? ", ..." : "");
		if (wanted.file() == ConfigFile.CIB) {
			return new DesignChange(Reach.HERE, subjects, () -> CibRewrite.to(cluster.design(), wanted.root()));
		}
		ConfigElement derived = derive.apply(cluster);
		List<Entry> before = ConfigDiff.between(wanted.file(), derived, parser.apply(file.content().text()).root());
		List<Entry> after = ConfigDiff.between(wanted.file(), derived, wanted.root());
		return new DesignChange(Reach.HERE, "configure " + wanted.file().word() + ": " + subjects,
				() -> new ConfigBlocks().update(cluster.design(), wanted.file(), before, after));
	}
}
