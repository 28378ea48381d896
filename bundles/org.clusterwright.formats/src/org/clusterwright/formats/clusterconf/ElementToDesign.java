package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.stack.Stacks;

/** What any element of cluster.conf becomes in the block of a design that makes it: attributes become parameters, what has no word there raw text, comments stay above. */
final class ElementToDesign {
	private static final String OUR_COMMENT = "Predicted by cman's rule";

	private final DesignDraft draft;
	private final FoundFile file;
	private final Catalog catalog;

	ElementToDesign(DesignDraft draft, FoundFile file) {
		this.draft = draft;
		this.file = file;
		this.catalog = Stacks.catalog(draft.design());
	}

	DesignDraft draft() {
		return draft;
	}

	/** Writes the attributes that the head of the block does not say. */
	void attributes(Block block, XmlTree.Element element, Set<String> said, String secret) {
		for (XmlTree.Attribute attribute : element.attributes()) {
			if (!said.contains(attribute.name())) {
				attribute(block, element.name(), attribute.name(), attribute.value(), secret);
			}
		}
	}

	void attribute(Block block, String element, String name, String text, String secret) {
		// The parameters of a cluster and a node are none of the file's.
		Optional<SettingSpec> spec = block instanceof Cluster || block instanceof Node ? Optional.empty()
				: catalog.specs(block).stream().filter(s -> Parameter.nativeName(s.key()).equals(name)).findFirst();
		Optional<String> said = spec.flatMap(s -> AttributeNames.designText(element, s, text));
		if (said.isPresent() && (block instanceof ResourceDefinition || block instanceof ServiceResource || draft.isParameterName(spec.get().key()))) {
			block.getStatements().add(Parameters.setting(spec.get().key(), List.of(draft.value(name, said.get(), secret))));
		} else {
			Option option = DesignFactory.eINSTANCE.createOption();
			option.setKey(name);
			option.getValues().add(draft.value(name, text, secret));
			block.getStatements().add(option);
		}
	}

	/**
	 * Goes through the elements inside another. {@code understood} makes a statement of each that it can; all others are raw text in the block, and so is what follows
	 * one of them under the same name, since their order counts.
	 */
	void elements(XmlTree.Element parent, Block block, Optional<String> anchor, Predicate<XmlTree.Element> understood) {
		Set<String> rawNames = new HashSet<>();
		List<XmlTree.Element> raw = new ArrayList<>();
		for (XmlTree.Element element : parent.elements()) {
			if (rawNames.contains(element.name()) || !understood.test(element)) {
				rawNames.add(element.name());
				raw.add(element);
			}
		}
		raw(block, anchor, raw);
	}

	/** Keeps elements as they are, in the block or, for a block of the cluster, at an anchor. */
	void raw(Block block, Optional<String> anchor, List<XmlTree.Element> elements) {
		if (elements.isEmpty()) {
			return;
		}
		List<XmlTree.Element> ordered = elements.stream().sorted(Comparator.comparingInt(XmlTree.Element::offset)).toList();
		boolean oneLine = ordered.size() == 1 && ordered.get(0).source().indexOf('\n') < 0;
		String text = oneLine ? ordered.get(0).source() : ordered.stream().map(e -> indent(e) + e.source()).collect(Collectors.joining("\n", "\n", "\n"));
		draft.raw(block, ClusterConf.NAME, anchor, text);
	}

	private String indent(XmlTree.Element element) {
		String before = file.text().substring(file.text().lastIndexOf('\n', element.offset()) + 1, element.offset());
		return before.isBlank() ? before : "";
	}

	/** Takes the comments right above an element along to the statement that it became. */
	<T extends Statement> T commented(XmlTree.Element parent, XmlTree.Element element, T statement) {
		return commented(parent.body(), element, statement);
	}

	<T extends Statement> T commented(List<XmlTree> siblings, XmlTree.Element element, T statement) {
		int at = Collections.binarySearch(siblings, element, Comparator.comparingInt(XmlTree::offset));
		List<String> lines = new ArrayList<>();
		while (--at >= 0 && !(siblings.get(at) instanceof XmlTree.Element)) {
			if (siblings.get(at) instanceof XmlTree.Comment comment && !comment.text().startsWith(OUR_COMMENT)) {
				lines.addAll(0, comment.text().lines().map(String::strip).filter(l -> !l.isEmpty()).toList());
			}
		}
		if (!lines.isEmpty()) {
			draft.comment(statement, lines);
		}
		return statement;
	}
}
