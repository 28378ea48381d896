package org.clusterwright.formats.lvm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** The design's settings as a whole lvm.conf, to compare with an imported one. */
final class ComparedLvmConf {
	static final String STOCK = "stock-settings";
	static final String SPELLING = "spelling";
	/** Line breaks and tabs in a spelling, since no parameter may contain them. */
	private static final String BREAK = "<nl>";
	private static final String TAB = "<tab>";

	private ComparedLvmConf() {
	}

	/** The entry of {@code spelling} that reproduces a setting. */
	static String spelling(LvmSetting setting) {
		return setting.path() + " = " + setting.assignment().written().replace("\r", "").replace("\n", BREAK).replace("\t", TAB);
	}

	static TracedText write(EffectiveCluster cluster, List<LvmConfiguration.Parameter> parameters) {
		Map<String, Effective<String>> values = values(cluster, parameters);
		Origin fixed = new Origin.Default(cluster.design(), "lvm.conf(5)");
		TracedWriter out = new TracedWriter().line(fixed, "# For comparison only: on a node, lvm.conf is patched and never replaced.");
		values.keySet().stream().collect(Collectors.groupingBy(path -> path.split("/", 2)[0], LinkedHashMap::new, Collectors.toList())).forEach((section, paths) -> {
			out.line(fixed, section + " {");
			paths.forEach(path -> out.line(values.get(path).origin(), "\t" + path.substring(path.indexOf('/') + 1) + " = " + values.get(path).value()));
			out.line(fixed, "}");
		});
		return out.finish();
	}

	private static Map<String, Effective<String>> values(EffectiveCluster cluster, List<LvmConfiguration.Parameter> parameters) {
		Map<String, Effective<String>> values = new LinkedHashMap<>();
		List<Effective<String>> stock = list(cluster, STOCK);
		stock.forEach(name -> StockSettings.named(name.value()).ifPresent(s -> values.put(s.path(), name.map(n -> s.value()))));
		for (LvmConfiguration.Parameter parameter : parameters) {
			String value = LvmConf.value(parameter);
			if (stock.isEmpty() || StockSettings.named(parameter.path()).filter(s -> s.value().equals(value)).isEmpty()) {
				values.put(parameter.path(), parameter.values().map(v -> value));
			}
		}
		// A spelling applies only as long as it means what the design says.
		list(cluster, SPELLING).stream().flatMap(s -> LvmSetting.parse(s.value().replace(BREAK, "\n").replace(TAB, "\t")).stream())
				.forEach(a -> values.computeIfPresent(a.key().text(), (path, value) -> value.map(v -> v.equals(a.canonical()) ? a.written() : v)));
		return values;
	}

	private static List<Effective<String>> list(EffectiveCluster cluster, String key) {
		return Statements.section(cluster.design(), LvmConf.SECTION).map(s -> Settings.list(s, key)).orElse(List.of());
	}
}
