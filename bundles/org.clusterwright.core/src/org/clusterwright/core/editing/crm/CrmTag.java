package org.clusterwright.core.editing.crm;

import org.clusterwright.formats.xml.XmlTree.Element;

/** Says single elements of a CIB in crmsh's words, for a difference that leaves the others out. */
public final class CrmTag {
	private CrmTag() {
	}

	/** crmsh's keyword for an element or a section. */
	public static String keyword(String tag) {
		return switch (tag) {
			case "crm_config" -> "property";
			case "fencing-topology" -> "fencing_topology";
			case "instance_attributes" -> "params";
			case "meta_attributes" -> "meta";
			case "rsc_location", "rsc_order", "rsc_colocation" -> tag.substring("rsc_".length());
			default -> tag;
		};
	}

	/** What has no words stays XML, as in crmsh, so that no attribute is left out. */
	public static String of(String startTag) {
		int end = startTag.lastIndexOf('>') + 1;
		Element element = CrmEdit.root(startTag.substring(0, end).replaceFirst("/?>$", "/>"));
		if (!CrmWords.canSay(element)) {
			return "xml " + startTag;
		}
		String words = switch (element.name()) {
			case "nvpair", "op", "rule", "expression" -> CrmWords.clause(element);
			case "fencing-level" -> CrmWords.value(element, "target") + ": " + CrmWords.value(element, "devices")
					+ "  # level " + CrmWords.value(element, "index");
			default -> keyword(element.name()) + CrmWords.head(element);
		};
		return words + startTag.substring(end);
	}
}
