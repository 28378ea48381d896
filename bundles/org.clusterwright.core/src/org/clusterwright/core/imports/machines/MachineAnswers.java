package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.NewDesignReview.Remark;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;

/** A new design for machines that were read, and what the user should know about it: assumptions and obstacles. */
public record MachineAnswers(NewDesign draft, List<Remark> remarks) {
	/**
	 * Quick enough to run on every keystroke.
	 *
	 * @param machines in the order of the nodes; may be empty
	 * @param defaults answers that yield to the machines
	 * @param given the user's answers; what is taken from the machines adapts to them
	 */
	public static MachineAnswers of(List<Machine> machines, Map<String, String> defaults, Map<String, String> given) {
		MachineProposal proposal = new MachineProposal(defaults, given);
		if (!machines.isEmpty()) {
			stack(machines, proposal);
			List<Machine> nodes = nodes(machines, proposal);
			names(nodes, proposal);
			kind(nodes, proposal);
			DiskProposal disks = new DiskProposal(nodes, proposal);
			disks.chooseStorage();
			new NetworkProposal(nodes, proposal).propose();
			disks.propose();
			proposal.note(Severity.INFO, "", "The machines cannot tell their fence devices or which addresses are free "
					+ "for services and guests. Check what the design proposes for those");
		}
		NewDesign draft = proposal.draft();
		return new MachineAnswers(draft, proposal.notes().stream().map(note -> new Remark(note.severity(), note.text(),
				draft.question(note.question()), Optional.empty())).toList());
	}

	/** Adds the remarks to a review of the draft. They explain an unanswered question better than the review does. */
	public NewDesignReview addTo(NewDesignReview review) {
		List<Remark> all = new ArrayList<>(remarks);
		review.remarks().stream().filter(other -> remarks.stream().noneMatch(own -> own.severity() == Severity.ERROR
				&& own.question().isPresent() && own.question().equals(other.question()))).forEach(all::add);
		all.sort(Comparator.comparing(Remark::severity));
		return new NewDesignReview(review.design(), all);
	}

	/** Such as "a runs X, b runs Y". */
	static String each(List<Machine> machines, String verb, Function<Machine, String> what) {
		return machines.stream().map(machine -> machine.host() + " " + verb + " " + what.apply(machine))
				.collect(Collectors.joining(", "));
	}

	private static void stack(List<Machine> machines, MachineProposal proposal) {
		List<Optional<StackName>> stacks = machines.stream().map(Machine::stack).distinct().toList();
		stacks.getFirst().ifPresent(stack -> proposal.answer("stack", stack));
		Optional<String> given = proposal.given("stack");
		if (given.isPresent()) {
			List<Machine> others = machines.stream()
					.filter(machine -> !machine.stack().map(StackName::toString).equals(given)).toList();
			if (!others.isEmpty()) {
				proposal.note(Severity.WARNING, "stack", each(others, "runs", Machine::system)
						+ "; install the system of " + given.get() + " before you build the cluster");
			}
		} else if (stacks.contains(Optional.empty())) {
			proposal.note(Severity.ERROR, "stack", each(machines.stream().filter(m -> m.stack().isEmpty()).toList(),
					"runs", Machine::system) + ", on which a new cluster cannot be built. Install a system that has a "
					+ "stack, or choose the stack that you will install");
		} else if (stacks.size() > 1) {
			proposal.note(Severity.ERROR, "stack", each(machines, "runs", Machine::system)
					+ ". Install the same system on all, or choose the stack that you will install");
		}
	}

	/** The template or the user may want another number of nodes. */
	private static List<Machine> nodes(List<Machine> machines, MachineProposal proposal) {
		if (proposal.offers("nodes", String.valueOf(machines.size()))) {
			proposal.answer("nodes", machines.size());
		}
		int count = nodeCount(proposal);
		if (count < machines.size()) {
			proposal.note(proposal.given("nodes").isPresent() ? Severity.WARNING : Severity.ERROR, "nodes",
					"The design has " + count + (count == 1 ? " node" : " nodes") + ", so it has no room for "
					+ WordList.of(machines.stream().skip(count).map(Machine::host).toList()));
		} else if (count > machines.size()) {
			proposal.note(Severity.WARNING, "nodes", "The design has " + count + " nodes, but only " + machines.size()
					+ " could be described. Check the others' names and addresses, and enter their MAC addresses");
		}
		return machines.stream().limit(count).toList();
	}

	static int nodeCount(MachineProposal proposal) {
		return (int) proposal.draft().questions().stream().filter(q -> q.id().matches("node\\.[0-9]+\\.name")).count();
	}

	private static void names(List<Machine> nodes, MachineProposal proposal) {
		List<String> names = nodes.stream().map(machine -> machine.name().orElse("")).toList();
		List<String> domains = names.stream().filter(name -> name.contains(".")).map(name -> name.split("\\.", 2)[1])
				.distinct().toList();
		proposal.fallBack("domain", "");
		if (!domains.isEmpty()) {
			proposal.answer("domain", domains.size() == 1 ? domains.getFirst() : "");
		}
		boolean full = domains.size() > 1 && proposal.value("domain").isEmpty();
		List<String> own = names.stream().map(name -> full ? name : name.split("\\.")[0]).toList();
		for (int i = 0; i < nodes.size(); i++) {
			String id = "node." + (i + 1) + ".name";
			String host = nodes.get(i).host().split("\\.")[0];
			if (!own.get(i).isEmpty() && own.indexOf(own.get(i)) == own.lastIndexOf(own.get(i))) {
				proposal.answer(id, own.get(i));
			} else if (proposal.given(id).isEmpty()) {
				if (host.matches("(?!localhost)[A-Za-z][A-Za-z0-9-]*") && !own.contains(host)) {
					proposal.answer(id, host);
				}
				proposal.note(Severity.WARNING, id, nodes.get(i).host() + " has no host name of its own; the design "
						+ "names it " + proposal.value(id));
			}
		}
	}

	private static void kind(List<Machine> nodes, MachineProposal proposal) {
		boolean virtual = nodes.stream().allMatch(machine -> machine.hypervisor().isPresent());
		proposal.answer("machines", virtual ? "virtual" : "physical");
		if (nodes.stream().allMatch(machine -> machine.hypervisor().equals(Optional.of("vmware")))
				&& nodeCount(proposal) > 1 && proposal.offers("fencing", "vmware")) {
			proposal.answer("fencing", "vmware");
		}
		List<Machine> guests = nodes.stream().filter(machine -> machine.hypervisor().isPresent()).toList();
		if (!guests.isEmpty() && proposal.given("machines").isEmpty()
				&& !proposal.value("machines").equals("virtual")) {
			proposal.note(Severity.WARNING, "machines", each(guests, "is", _ -> "a virtual machine")
					+ ", but the design fences every node as a physical one; change the fence methods in the design");
		}
	}
}
