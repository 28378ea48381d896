package org.clusterwright.core.bundle.export;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Lines;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Which element of the design a file comes from: the innermost one that more than half of what is not fixed in the file was made by, itself or by what is in it. */
final class FileSources {
	private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f\\x7f]");

	private final ParsedDesign design;
	private final Lines lines;
	private final Map<NativeFile, String> known = new IdentityHashMap<>();

	FileSources(ParsedDesign design) {
		this.design = design;
		lines = new Lines(design.text());
	}

	/** "NIC eth0 of node an-node01, line 39". */
	String of(NativeFile file) {
		return known.computeIfAbsent(file, this::find);
	}

	private String find(NativeFile file) {
		Map<EObject, Integer> shares = new IdentityHashMap<>();
		int whole = 0;
		for (TracedSpan span : file.content().spans()) {
			EObject element = span.origin().element();
			// What is fixed stands at the cluster for want of a better place.
			if (!(span.origin() instanceof Origin.Default) || element.eContainer() != null) {
				int length = span.end() - span.start();
				whole += length;
				for (EObject e = element; e != null; e = e.eContainer()) {
					shares.merge(e, length, Integer::sum);
				}
			}
		}
		EObject found = design.root().orElseThrow();
		for (EObject inner = found; inner != null; inner = mainChild(found, shares, whole)) {
			found = inner;
		}
		INode node = NodeModelUtils.getNode(found);
		String line = node == null ? "" : ", line " + lines.place(node.getOffset(), 0).line();
		return CONTROL.matcher(DesignWords.title(found)).replaceAll(" ") + line;
	}

	private static EObject mainChild(EObject element, Map<EObject, Integer> shares, int whole) {
		return element.eContents().stream().filter(c -> 2 * shares.getOrDefault(c, 0) > whole).findFirst().orElse(null);
	}
}
