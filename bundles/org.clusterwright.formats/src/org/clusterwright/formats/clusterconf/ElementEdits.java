package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** How the design could say an element of cluster.conf that was added or taken out: as the import would, in the design that is there. */
final class ElementEdits {
	private final EffectiveCluster cluster;
	private final TracedText content;
	private final String edited;

	ElementEdits(EffectiveCluster cluster, TracedText content, String edited) {
		this.cluster = cluster;
		this.content = content;
		this.edited = edited;
	}

	List<DesignChange> removed(Element gone) {
		EObject made = content.originAt(gone.offset()).map(Origin::element).orElse(cluster.design());
		if (made instanceof Raw raw) {
			return List.of(new DesignChange(Reach.HERE, "raw text: remove <" + gone.name() + ">", () -> {
				raw.setText(raw.getText().replace(gone.source(), ""));
				if (raw.getText().isBlank()) {
					EcoreUtil.remove(raw);
				}
			}));
		}
		return made instanceof Statement && !(made instanceof Cluster) ? List.of(new DesignChange(Reach.HERE, "without " + DesignWords.title(made), () -> EcoreUtil.remove(made))) : List.of();
	}

	/** @param previous the element above it, if it was there before */
	List<DesignChange> added(Element parent, Element added, Optional<Element> previous) {
		EObject owner = content.originAt(parent.offset()).map(Origin::element).orElse(cluster.design());
		Block block = owner instanceof Block b ? b : cluster.design();
		FoundFile file = new FoundFile("", "", Optional.empty(), edited, false);
		ElementToDesign elements = new ElementToDesign(new DesignDraft(cluster.design(), n -> n.matches("[A-Za-z][A-Za-z0-9_-]*")), file);
		Element bare = new Element(0, parent.name(), "", List.of(), List.of(), ""); // the comments are those of the edited text
		String what = "<" + added.name() + "> " + added.attribute("name").or(() -> added.attribute("ref")).or(() -> added.attribute("address")).orElse("");
		return List.of(new DesignChange(Reach.HERE, "new " + what, () -> {
			List<Statement> owners = new ArrayList<>(block.getStatements());
			List<Statement> all = new ArrayList<>(cluster.design().getStatements());
			if (new ClusterConfToDesign(elements).add(bare, block, added)) {
				previous.flatMap(p -> content.originAt(p.offset())).map(Origin::element).ifPresent(p -> {
					behind(block, owners, p);
					behind(cluster.design(), all, p);
				});
			}
		}), new DesignChange(Reach.RAW, "raw text: " + what, () -> elements.raw(block, block instanceof Cluster && !parent.name().equals("cluster") ? Optional.of(parent.name()) : Optional.empty(), List.of(added))));
	}

	/** Moves the statements that were not there before behind another. */
	private static void behind(Block block, List<Statement> before, EObject other) {
		if (!block.getStatements().contains(other)) {
			return;
		}
		List<Statement> fresh = block.getStatements().stream().filter(s -> !before.contains(s) && s.eClass() == other.eClass()).toList();
		block.getStatements().removeAll(fresh);
		block.getStatements().addAll(block.getStatements().indexOf(other) + 1, fresh);
	}
}
