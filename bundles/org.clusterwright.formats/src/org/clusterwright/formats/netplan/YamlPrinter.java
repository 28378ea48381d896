package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.Yaml;

/** Prints entries as block YAML. All quoting for netplan happens here. */
final class YamlPrinter {
	private static final String STEP = "  ";

	private final TracedConfig traced;
	private final TracedWriter out;

	YamlPrinter(TracedConfig traced, TracedWriter out) {
		this.traced = traced;
		this.out = out;
	}

	/** The text of a raw block: the entries without their first {@code depth} keys. */
	static String rawText(List<NetplanEntry> entries, int depth, Cluster design) {
		TracedConfig traced = new TracedConfig();
		entries.forEach(entry -> traced.add(entry, new Origin.Default(design, "netplan(5)")));
		TracedWriter out = new TracedWriter();
		new YamlPrinter(traced, out).print(traced.config().all(), depth, "");
		return "\n" + out.finish().text();
	}

	/** Prints the keys from level {@code depth} on. */
	void print(List<NetplanEntry> entries, int depth, String indent) {
		Map<String, List<NetplanEntry>> byKey = new LinkedHashMap<>();
		entries.stream().filter(entry -> entry.path().size() > depth)
				.forEach(entry -> byKey.computeIfAbsent(entry.path().get(depth), _ -> new ArrayList<>()).add(entry));
		byKey.forEach((key, own) -> {
			NetplanEntry first = own.getFirst();
			Origin origin = traced.origin(first);
			out.put(origin, indent + new Yaml.Text(key).flow() + ":");
			if (own.stream().anyMatch(entry -> entry.path().size() > depth + 1)) {
				out.line(origin, "");
				print(own, depth + 1, indent + STEP);
			} else if (first.isItem()) {
				out.line(origin, "");
				own.forEach(item -> item(item.value(), traced.origin(item), indent + STEP));
			} else {
				value(first.value(), origin, indent);
			}
		});
	}

	private void item(Yaml item, Origin origin, String indent) {
		if (item instanceof Yaml.Fields mapping && !mapping.fields().isEmpty()) {
			fields(mapping, origin, indent + "- ", indent + STEP);
		} else {
			out.put(origin, indent + "-");
			value(item, origin, indent);
		}
	}

	private void fields(Yaml.Fields mapping, Origin origin, String first, String indent) {
		String start = first;
		for (Yaml.Field field : mapping.fields()) {
			out.put(origin, start + field.key().flow() + ":");
			value(field.value(), origin, indent);
			start = indent;
		}
	}

	private void value(Yaml value, Origin origin, String indent) {
		if (value instanceof Yaml.Fields mapping && !mapping.fields().isEmpty()) {
			out.line(origin, "");
			fields(mapping, origin, indent + STEP, indent + STEP);
		} else if (value instanceof Yaml.Text text) {
			String quote = text.needsQuotes() ? "\"" : "";
			out.put(origin, " " + quote);
			traced.pieces(text, origin).forEach(piece -> out.put(piece.map(Yaml.Text::escaped)));
			out.line(origin, quote);
		} else {
			out.line(origin, " " + value.flow());
		}
	}
}
