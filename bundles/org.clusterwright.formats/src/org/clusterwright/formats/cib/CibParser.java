package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.findings.Lines;

/** Turns the XML of a CIB into a tree of values. */
public final class CibParser {
	private final ParsedConfig parsed = new ParsedConfig(ConfigFile.CIB, "cib");
	private final Lines lines;

	private CibParser(String text) {
		lines = new Lines(text);
	}

	/** Also takes the {@code <configuration>} alone, as {@code pcs cluster cib --config} prints it. */
	public static ParsedConfig parse(String text) {
		CibParser parser = new CibParser(text);
		ReadResult<XmlTree> xml = new XmlParser().read(text);
		parser.parsed.errors().addAll(xml.errors());
		List<XmlTree.Element> roots = xml.tree().stream().filter(XmlTree.Element.class::isInstance).map(XmlTree.Element.class::cast).toList();
		Optional<XmlTree.Element> root = roots.stream().filter(e -> e.name().matches("cib|configuration")).findFirst();
		root.ifPresentOrElse(parser::root, () -> parser.error(0, "there is no <cib> element"));
		roots.stream().filter(e -> root.isPresent() && e != root.get()).forEach(e -> parser.error(e.offset(), "this is outside the CIB"));
		return parser.parsed;
	}

	private void root(XmlTree.Element xml) {
		read(xml, xml.name().equals("cib") ? parsed.root() : parsed.add(parsed.root(), xml.name(), xml.offset(), xml.open().length()));
	}

	private void read(XmlTree.Element xml, ConfigElement element) {
		xml.attributes().forEach(a -> parsed.set(element, a.name(), a.value(), a.offset(), a.raw().length()));
		List<String> comment = new ArrayList<>();
		for (XmlTree piece : xml.body()) {
			if (piece instanceof XmlTree.Element inner) {
				ConfigElement child = parsed.add(element, inner.name(), inner.offset(), inner.open().length());
				parsed.comment(child, "", comment);
				comment.clear();
				read(inner, child);
			} else if (piece instanceof XmlTree.Comment remark) {
				remark.text().lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(comment::add);
			} else if (piece instanceof XmlTree.Text text && !text.source().isBlank()) {
				error(text.offset() + text.source().length() - text.source().stripLeading().length(), "a CIB has no text between its tags");
			}
		}
	}

	private void error(int offset, String message) {
		parsed.errors().add(new ReadError(lines.place(offset, 1), message));
	}
}
