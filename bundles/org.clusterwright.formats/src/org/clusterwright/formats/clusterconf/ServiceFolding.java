package org.clusterwright.formats.clusterconf;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.Redundancy;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Folds services that are copies of each other, one on each node, into a per-node service. A fold that would change cluster.conf is undone. */
final class ServiceFolding {
	private final DesignDraft draft;
	private final Cluster design;
	private final List<Node> nodes;

	ServiceFolding(DesignDraft draft) {
		this.draft = draft;
		this.design = draft.design();
		this.nodes = Statements.all(design, Node.class);
	}

	void fold() {
		List<Service> services = Statements.all(design, Service.class);
		Set<FailoverDomain> freed = new LinkedHashSet<>();
		for (int i = 0; nodes.size() > 1 && i + nodes.size() <= services.size(); i++) {
			List<Service> run = services.subList(i, i + nodes.size());
			if (areCopies(run) && (withVariable(run, "{short}") || withVariable(run, "{node}") || withShortNames(run) || withVariable(run, "{id}"))) {
				run.forEach(s -> freed.add(s.getDomain()));
			}
		}
		Statements.all(design, Service.class).forEach(s -> freed.remove(s.getDomain()));
		Statements.all(design, VmService.class).forEach(v -> freed.remove(v.getDomain()));
		if (freed.size() == nodes.size() && freed.stream().allMatch(d -> draft.comments(d).isEmpty())) {
			new Redundancy(this::file).remove(freed);
		}
	}

	private boolean areCopies(List<Service> run) {
		return IntStream.range(0, run.size())
				.allMatch(i -> pins(run.get(i).getDomain(), nodes.get(i)) && EcoreUtil.equals(run.get(0).getStatements(), run.get(i).getStatements()));
	}

	private static boolean pins(FailoverDomain domain, Node node) {
		return domain != null && domain.isRestricted() && Statements.all(domain, DomainMember.class).stream().map(DomainMember::getNode).toList().equals(List.of(node));
	}

	/** Tries the pattern that has a variable where the first name has the first node's value of it. */
	private boolean withVariable(List<Service> run, String variable) {
		String name = run.get(0).getName();
		String value = NodePattern.expand(variable, "", draft.effective().nodes().get(0));
		int at = name.lastIndexOf(value);
		return at >= 0 && replace(run, name.substring(0, at) + variable + name.substring(at + value.length()), file());
	}

	/** Takes the last words of storage_n01 and storage_n02 as short names, if the nodes have none yet. */
	private boolean withShortNames(List<Service> run) {
		String stem = run.get(0).getName().replaceFirst("[A-Za-z0-9]*$", "");
		if (stem.isEmpty() || nodes.stream().anyMatch(n -> n.getShortName() != null) || !run.stream().allMatch(s -> s.getName().matches(Pattern.quote(stem) + "[A-Za-z][A-Za-z0-9]*"))) {
			return false;
		}
		String before = file();
		IntStream.range(0, run.size()).forEach(i -> nodes.get(i).setShortName(run.get(i).getName().substring(stem.length())));
		boolean folded = replace(run, stem + "{short}", before);
		if (!folded) {
			nodes.forEach(n -> n.setShortName(null));
		}
		return folded;
	}

	private boolean replace(List<Service> run, String pattern, String before) {
		String name = pattern.replaceFirst("([-_.][A-Za-z0-9]*)?\\{\\w+}", "").replaceFirst("^[-_.]+", "");
		if (name.isEmpty() || Statements.all(design, Service.class).stream().anyMatch(s -> name.equals(s.getName()))) {
			return false;
		}
		Service folded = EcoreUtil.copy(run.get(0));
		folded.setName(name);
		folded.setDomain(null);
		folded.setPerNode(true);
		folded.setPattern(pattern.equals(NodePattern.usual(name)) ? null : pattern);
		List<Statement> statements = List.copyOf(design.getStatements());
		EcoreUtil.replace(run.get(0), folded);
		design.getStatements().removeAll(run);
		if (!file().equals(before)) {
			design.getStatements().clear();
			design.getStatements().addAll(statements);
			return false;
		}
		keepComments(run, folded);
		return true;
	}

	private void keepComments(List<? extends Statement> copies, Statement folded) {
		draft.comment(folded, copies.stream().map(draft::comments).distinct().flatMap(List::stream).toList());
		if (folded instanceof Block block) {
			IntStream.range(0, block.getStatements().size())
					.forEach(i -> keepComments(copies.stream().map(c -> ((Block) c).getStatements().get(i)).toList(), block.getStatements().get(i)));
		}
	}

	private String file() {
		return new ClusterConfPrinter().print(new ClusterConfWriter(draft.effective()).write()).text();
	}
}
