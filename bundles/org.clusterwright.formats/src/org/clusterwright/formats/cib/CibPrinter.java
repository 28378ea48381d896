package org.clusterwright.formats.cib;

import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.xml.XmlText;
import org.clusterwright.model.config.ConfigElement;

/** Prints a tree as XML, in the layout of cibadmin. */
final class CibPrinter {
	private CibPrinter() {
	}

	static TracedText print(ConfigElement root) {
		TracedWriter out = new TracedWriter();
		print(root, "", out);
		return out.finish();
	}

	private static void print(ConfigElement element, String indent, TracedWriter out) {
		out.put(element.origin(), indent + "<" + element.tag());
		element.attributes().forEach((name, value) -> out.put(value.origin(), " " + name + "=\"" + XmlText.escape(value.value()) + "\""));
		if (element.children().isEmpty()) {
			out.line(element.origin(), "/>");
			return;
		}
		out.line(element.origin(), ">");
		element.children().forEach(child -> print(child, indent + "  ", out));
		out.line(element.origin(), indent + "</" + element.tag() + ">");
	}
}
