package org.clusterwright.formats.corosync;

import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.config.ConfigElement;

/** Prints a tree in the layout of pcs. The format has no quoting; a rule refuses what it cannot hold. A repeated key is {@code key:2} in the tree. */
public final class CorosyncPrinter {
	private CorosyncPrinter() {
	}

	public static TracedText print(ConfigElement root) {
		TracedWriter out = new TracedWriter();
		body(root, "", out);
		return out.finish();
	}

	private static void body(ConfigElement section, String indent, TracedWriter out) {
		int start = out.length();
		section.attributes().forEach((key, value) -> out.line(value.origin(), indent + key.split(":", 2)[0] + ": " + value.value()));
		for (ConfigElement child : section.children()) {
			out.put(section.origin(), out.length() > start ? "\n" : "").line(child.origin(), indent + child.tag() + " {");
			body(child, indent + "    ", out);
			out.line(child.origin(), indent + "}");
		}
	}
}
