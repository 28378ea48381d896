package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** The text of a new design and its problems, worst first. */
public record NewDesignReview(ParsedDesign design, List<Remark> remarks) {
	/** A problem and the question that leads to it. An answer that could not be read has no {@code finding}. */
	public record Remark(Severity severity, String message, Optional<Question> question, Optional<Finding> finding) {
		/** The message, after the page and field that it is about. */
		public String withPath() {
			return question.map(q -> q.topic().title() + " > " + q.title() + ": ").orElse("") + message;
		}
	}

	/** Problems whose cure is another answer than the one at their place. */
	private static final Map<Code, String> CURES = Map.of(Code.FENCED_BY_BMC_ALONE, "pdus", Code.REPLICATION_ON_USERS_NETWORK, "networks",
			Code.GATEWAY_ON_INNER_NETWORK, "first-link", Code.RINGS_ON_ONE_LINK, "second-link", Code.TWO_LINKS_WITH_DLM, "second-link",
			Code.CLUSTER_BOND_MODE, "bond-mode", Code.BMC_OFF_CLUSTER_NETWORK, "management", Code.PDU_BEHIND_ROUTER, "management", Code.PRIMARIES_FREEZE, "live-migration",
			Code.NOT_A_DIRECT_CABLE, "direct");
	/** The same for virtual machines. */
	private static final Map<Code, String> VIRTUAL_CURES = Map.of(Code.FENCED_BY_HYPERVISOR_ALONE, "hypervisor-only");
	/** One answer causes these for every device, at addresses that may not have been asked for yet. */
	private static final Set<Code> FOR_EACH_DEVICE = Set.of(Code.BMC_OFF_CLUSTER_NETWORK, Code.PDU_BEHIND_ROUTER);

	public NewDesignReview {
		remarks = List.copyOf(remarks);
	}

	/** Prints and validates, so not for the UI thread; asks {@code cancelled} between rules. */
	public static NewDesignReview of(NewDesign draft, ClusterLanguage language, BooleanSupplier cancelled) {
		Interview interview = draft.interview();
		String text = new ClusterEditor(language).print(draft.cluster(), s -> interview.comments.getOrDefault(s, "").lines().toList());
		ParsedDesign design = language.validate(text, cancelled);
		List<Remark> remarks = new ArrayList<>();
		interview.mistakes.forEach((id, why) -> remarks.add(new Remark(Severity.ERROR, why, draft.question(id), Optional.empty())));
		Map<String, List<String>> sources = new HashMap<>();
		interview.sources.forEach((element, ids) -> sources.put(path(element), ids));
		List<Finding> macs = design.findings().stream().filter(f -> f.code() == Code.NIC_WITHOUT_MAC).toList();
		for (Finding finding : design.findings()) {
			Optional<Question> question = source(finding, design, draft, sources);
			if (macs.indexOf(finding) > 0 || question.filter(q -> interview.mistakes.containsKey(q.id())).isPresent()) {
				continue;
			}
			String message = FOR_EACH_DEVICE.contains(finding.code()) ? "Fencing will depend on a network that other traffic shares, or on a router"
					: !macs.contains(finding) ? finding.message()
					: macs.size() + (macs.size() == 1 ? " MAC address is" : " MAC addresses are") + " missing. You can continue, but to export you need either these or NIC names like eno1";
			remarks.add(new Remark(finding.severity(), message, question, Optional.of(finding)));
		}
		// One answer can go into every node.
		Set<String> seen = new HashSet<>();
		remarks.removeIf(r -> !seen.add(r.withPath()));
		remarks.sort(Comparator.comparing(Remark::severity));
		return new NewDesignReview(design, remarks);
	}

	private static Optional<Question> source(Finding finding, ParsedDesign design, NewDesign draft, Map<String, List<String>> sources) {
		Optional<Question> cure = Optional.ofNullable(finding.code() == Code.NO_LOCK_MANAGER ? "storage"
				: CURES.getOrDefault(finding.code(), VIRTUAL_CURES.get(finding.code())))
				.flatMap(draft::question);
		if (cure.isPresent()) {
			return cure;
		}
		int offset = finding.place().offset();
		String quoted = design.text().substring(offset, offset + finding.place().length()).replace("\"", "");
		EObject element = design.resource().map(r -> NodeModelUtils.findLeafNodeAtOffset(r.getParseResult().getRootNode(), offset))
				.map(NodeModelUtils::findActualSemanticObjectFor).orElse(null);
		if (element instanceof Cluster) {
			return draft.question("name");
		}
		for (; element != null; element = element.eContainer()) {
			List<Question> candidates = sources.getOrDefault(path(element), List.of()).stream().flatMap(id -> draft.question(id).stream()).toList();
			if (!candidates.isEmpty()) {
				return candidates.stream().filter(q -> finding.isError() && q.value().strip().equals(quoted)).findFirst().or(() -> Optional.of(candidates.getFirst()));
			}
		}
		return Optional.empty();
	}

	/** The same for an element as it was built and as it was parsed, even if names clash. */
	private static String path(EObject element) {
		return EcoreUtil.getRelativeURIFragmentPath(null, element);
	}

	public String text() {
		return design.text();
	}

	public boolean hasErrors() {
		return remarks.stream().anyMatch(r -> r.severity() == Severity.ERROR);
	}
}
