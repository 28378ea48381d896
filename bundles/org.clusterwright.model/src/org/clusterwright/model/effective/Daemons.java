package org.clusterwright.model.effective;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.Respelling;

/** The parameters of the cluster's daemons: what the sections say, and what holds where they are silent. */
public final class Daemons {
	/** By section, the clause in Pacemaker's words that holds the same values. */
	private static final Map<String, String> CLAUSES = Map.of("pacemaker", "property", "resource-defaults", "rsc_defaults", "op-defaults", "op_defaults");

	private final EffectiveCluster cluster;
	private final Map<String, Optional<Section>> sections = new HashMap<>();

	Daemons(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	public Optional<Section> section(String name) {
		return sections.computeIfAbsent(name, any -> Statements.section(cluster.design(), name));
	}

	/** What a section says, in the order of the file; empty where the section is not written. */
	public List<Parameter> written(String section) {
		return section(section).map(s -> Parameter.inOrder(cluster.catalog(), s)).orElse(List.of());
	}

	/** A parameter as it will be, in the design's spelling: written, or the daemon's default; absent where there is none. */
	public Optional<Effective<String>> value(String section, String key) {
		Optional<Effective<String>> written = section(section).flatMap(s -> Settings.text(s, key)).or(() -> stated(section, key))
				.map(v -> v.map(t -> cluster.catalog().spec(section, key).map(p -> p.type().designText(t)).orElse(t)));
		Block where = section(section).map(Block.class::cast).orElse(cluster.design());
		return written.or(() -> cluster.catalog().spec(section, key).flatMap(s -> byDefault(section, key).map(d -> Effective.byDefault(d, where, s.source()))));
	}

	/** What holds where the design is silent, in its spelling. */
	public Optional<String> byDefault(String section, String key) {
		return cluster.stack().defaultOfVersion(cluster, section, key)
				.or(() -> cluster.catalog().spec(section, key).flatMap(SettingSpec::defaultText));
	}

	private Optional<Effective<String>> stated(String section, String key) {
		return Optional.ofNullable(CLAUSES.get(section)).flatMap(kind -> StatedValues.value(cluster.design(), kind, key))
				.map(value -> value.map(text -> Respelling.duration(text).stream().findFirst().orElse(text)));
	}

	/** A time, or 0 where it is not readable. */
	public long millis(String section, String key) {
		return value(section, key).map(Effective::value).map(v -> {
			try {
				return Duration.parse(v).millis();
			} catch (IllegalArgumentException e) {
				return 0L;
			}
		}).orElse(0L);
	}
}
