package org.clusterwright.formats.cibtext;

import java.util.List;

import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.guesses.ImportGuess;

/** crmsh's {@code xml} statement, which it prints for whatever its own syntax cannot express. */
final class CrmXml {
	private CrmXml() {
	}

	static void read(String text, int line, TextCib cib) {
		ReadResult<XmlTree> xml = new XmlParser().read(text);
		List<XmlTree.Element> roots = xml.tree().stream().filter(XmlTree.Element.class::isInstance)
				.map(XmlTree.Element.class::cast).toList();
		if (!xml.errors().isEmpty() || roots.size() != 1) {
			throw new NotUnderstood("expected one complete XML element");
		}
		Element element = element(roots.getFirst(), new Lines(text), line);
		switch (element.tag()) {
			case "primitive", "template", "group", "clone", "master", "bundle" ->
				cib.define("resources", element, IdStyle.CRM);
			case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" ->
				cib.define("constraints", element, IdStyle.CRM);
			case "cluster_property_set" -> cib.define("crm_config", element, IdStyle.CRM);
			case "meta_attributes" -> cib.define(defaults(element, cib), element, IdStyle.CRM);
			case "tag", "alert" -> cib.define(element.tag() + "s", element, IdStyle.CRM);
			case "acl_role", "acl_target", "acl_group" -> cib.define("acls", element, IdStyle.CRM);
			case "fencing-topology", "rsc_defaults", "op_defaults" -> List.copyOf(element.children()).forEach(child -> {
				child.detach();
				cib.define(element.tag(), child, IdStyle.CRM);
			});
			case "node" -> {
				Element node = cib.node(element.get("uname"), line);
				node.attributes().putAll(element.attributes());
				List.copyOf(element.children()).forEach(node::add);
			}
			default -> throw new NotUnderstood("<" + element.tag() + "> is not an element that crmsh defines");
		}
	}

	/** crmsh prints a set of defaults without its section. */
	private static String defaults(Element set, TextCib cib) {
		boolean operations = set.all().stream().anyMatch(element -> element.is("op_expression")
				|| element.is("nvpair") && CrmResources.OPERATION_ATTRIBUTES.contains(element.get("name"))
						&& !element.get("name").equals("requires"));
		cib.remarks().guess(set.line(), ImportGuess.META_ATTRIBUTES, "the text does not say whose defaults "
				+ set.id() + " holds; by its contents, they were taken for those of "
				+ (operations ? "operations" : "resources"));
		return operations ? "op_defaults" : "rsc_defaults";
	}

	private static Element element(XmlTree.Element xml, Lines lines, int firstLine) {
		Element element = new Element(xml.name(), firstLine + lines.place(xml.offset(), 0).line() - 1);
		xml.attributes().forEach(attribute -> element.set(attribute.name(), attribute.value()));
		xml.elements().forEach(child -> element.add(element(child, lines, firstLine)));
		return element;
	}
}
