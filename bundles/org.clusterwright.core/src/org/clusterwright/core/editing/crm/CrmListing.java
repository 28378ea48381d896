package org.clusterwright.core.editing.crm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.findings.Lines;

/** A generated cib.xml as "crm configure show" prints it. Like crmsh, it falls back to XML for rare constructs. */
public final class CrmListing {
	private final TracedText cib;
	private final Lines xmlLines;
	private final TracedWriter out = new TracedWriter();
	/** The line of the listing for each line of the XML that it shows; both count from 0. */
	private final Map<Integer, Integer> lines = new HashMap<>();
	private final NativeFile file;
	private int line;

	public CrmListing(NativeFile xml) {
		cib = xml.content();
		xmlLines = new Lines(cib.text());
		Element configuration = CrmEdit.root(cib.text()).element("configuration").orElseThrow();
		configuration.elements().stream().sorted(Comparator.comparing(section -> section.name().equals("crm_config")))
				.forEach(this::section);
		file = new NativeFile.Whole(xml.path(), xml.mode(), NativeSyntax.SHELL, out.finish(), xml.node(), true);
	}

	public static boolean canShow(NativePath path) {
		return path.equals(Cib.PATH);
	}

	/** Tells a listing from the XML that it stands for. */
	public static boolean isListing(NativePath path, String generated) {
		return canShow(path) && !generated.startsWith("<");
	}

	/** Each word has the origin of its value in the XML. */
	public NativeFile file() {
		return file;
	}

	/** Where these lines of the XML are; all count from 0. */
	public IntStream linesOf(int from, int to) {
		return IntStream.range(from, to).filter(lines::containsKey).map(lines::get).distinct();
	}

	private void section(Element section) {
		if (section.name().equals("fencing-topology")) {
			statement(section, "fencing_topology");
		} else {
			section.elements().forEach(child -> statement(child, switch (section.name()) {
				case "crm_config" -> "property";
				case "rsc_defaults", "op_defaults" -> section.name();
				default -> child.name().replace("rsc_", "");
			}));
		}
	}

	private void statement(Element element, String keyword) {
		if (CrmWords.canSay(element)) {
			CrmWords.members(element).forEach(member -> statement(member, member.name()));
			put(element, keyword + CrmWords.head(element));
			element.elements().forEach(this::part);
		} else {
			put(element, "xml ");
			xml(element, "");
		}
		put(element, "\n");
		line++;
	}

	private void part(Element part) {
		switch (part.name()) {
			case "primitive", "group" -> {
				// The head names it.
			}
			case "operations" -> part.elements().forEach(this::part);
			case "fencing-level" -> {
				if (CrmWords.value(part, "index").equals("1")) {
					goOn(part, CrmWords.value(part, "target") + ":");
				}
				put(part, " " + CrmWords.value(part, "devices"));
			}
			default -> {
				goOn(part, CrmWords.clause(part));
				String gap = " ";
				for (Element child : part.elements()) {
					put(child, gap + CrmWords.clause(child));
					gap = part.name().equals("rule") ? " " + part.attribute("boolean-op").orElse("and") + " " : " ";
				}
			}
		}
	}

	private void xml(Element element, String indent) {
		put(element, element.open());
		for (Element child : element.elements()) {
			goOn(child, indent);
			xml(child, indent + "\t");
		}
		put(element, element.close());
	}

	private void goOn(Element element, String text) {
		line++;
		put(element, " \\\n\t" + text);
	}

	private void put(Element element, String text) {
		lines.putIfAbsent(xmlLines.place(element.offset(), 0).line() - 1, line);
		int offset = element.attributes().stream().filter(attribute -> attribute.name().equals("value")).findFirst()
				.map(XmlTree.Attribute::offset).orElse(element.offset());
		out.put(cib.originAt(offset).orElseThrow(), text);
	}
}
