package org.clusterwright.apply.operate;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.act.Impact;
import org.clusterwright.apply.act.Standby;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ResourceList.Constraint;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.text.WordList;

/** Plans the actions that set or remove something in the CIB. */
final class PacemakerActions {
	private static final String META = "meta_attributes";
	private static final String ROLE = "target-role";

	private final ActionDraft draft;
	private final ResourceList list;
	private final CibElement cib;
	private final Map<String, CibElement> ids;
	/** The CIB that the nodes were given. Deleting one of its settings would be drift, so that is overridden. */
	private final CibElement designed;
	private final List<CibCommand> commands = new ArrayList<>();

	PacemakerActions(ActionDraft draft) throws Refusal {
		this.draft = draft;
		list = draft.list();
		cib = draft.cib();
		ids = cib.configuration().byId();
		String path = draft.design.cluster().stack().configuration().path();
		String speaker = draft.speaker();
		designed = draft.state.node(speaker).orElseThrow().activeFile(path).flatMap(CibElement::parse)
				.or(() -> CibElement.parse(draft.design.text(speaker, path))).orElse(new CibElement("cib"))
				.configuration();
	}

	void plan() throws IOException {
		Request.Kind kind = draft.request.kind();
		switch (kind) {
		case STANDBY, UNSTANDBY -> standby(kind == Request.Kind.STANDBY);
		case MAINTENANCE_ON, MAINTENANCE_OFF -> maintenance(kind == Request.Kind.MAINTENANCE_ON);
		case ENABLE -> enable();
		case DISABLE -> disable();
		case BAN -> ban();
		case CLEAR -> clear();
		case CLEANUP -> cleanup();
		default -> throw new IllegalArgumentException(kind.name());
		}
	}

	private Optional<ActionPrediction> finish(String unchanged, List<String> meantToStop) throws IOException {
		EditCib edit = draft.edit();
		edit.runAtOnce(commands);
		boolean isBan = draft.request.kind() == Request.Kind.BAN;
		Optional<Impact> cleaned = isBan ? clearFatalStart(edit) : Optional.empty();
		if (commands.isEmpty() && cleaned.isEmpty()) {
			draft.effects.add(unchanged);
			return Optional.empty();
		}
		Impact impact = cleaned.isPresent() ? cleaned.get() : edit.run(List.of());
		if (isBan) {
			edit.requireReadiness();
		}
		edit.add(draft.step(), draft.speaker(), meantToStop);
		return Optional.of(show(impact));
	}

	/** "Not configured" on one node closes all nodes, so a ban alone would leave the service down. */
	private Optional<Impact> clearFatalStart(EditCib edit) throws IOException {
		Resource resource = list.top(draft.subjects().getFirst());
		Node node = draft.node(draft.request.node());
		for (Resource member : resource.withMembers().toList()) {
			if (member.state() == State.STOPPED && !resource.is(Mark.CLONED)
					&& FailureHistory.hasFatalStart(cib, member.id(), node.uname())) {
				CibElement cleaned = edit.cib().copy();
				FailureHistory.forget(cleaned, Set.of(member.id()), Optional.of(node.uname()));
				draft.facts.add("The failed start of " + member.id() + " on " + node.name() + " keeps it from all "
						+ "nodes, so that failure is cleared too.");
				return Optional.of(edit.cleanUp(List.of(" --resource " + quote(member.id()) + " --node "
						+ quote(node.uname()) + " --force"), cleaned));
			}
		}
		return Optional.empty();
	}

	private ActionPrediction show(Impact impact) {
		ActionPrediction prediction = ActionPrediction.of(draft, impact);
		prediction.addTo(draft, "");
		if (prediction.changes().isEmpty()) {
			draft.effects.add("Nothing starts, stops or moves.");
		}
		return prediction;
	}

	private void standby(boolean isOn) throws IOException {
		draft.needQuorum();
		Node node = draft.node(draft.request.node());
		Standby standby = new Standby(draft.forecast(), node.name(), node.uname());
		String sentence = node.name() + (isOn ? " is in standby" : " is not in standby");
		// crm_mon shows a node as in standby while only its corosync runs. Then only the attribute tells.
		boolean hasAttribute = Stream.concat(cib.configuration().all("node"), cib.all("node_state"))
				.anyMatch(owner -> owner.get("uname").equals(node.uname()) && hasTrue(owner, "standby"));
		draft.goals.put(sentence,
				now -> now.node(node.name()).filter(n -> n.isJoining() || n.isInStandby() == isOn).isPresent());
		if (isOn && !(hasAttribute && node.isInStandby())) {
			warnOfStandby(node, show(standby.addForOperator(draft.step(), draft.speaker())).after());
			return;
		}
		nodeAttribute(node, "standby", isOn, node.isInStandby());
		if (!isOn && node.isInStandby() && !node.isJoining() && commands.isEmpty()) {
			throw new Refusal(RefusalCode.HELD,
					"No attribute has put " + node.name() + " in standby, so a failure has. Clean it up.");
		}
		finish(sentence + " already.", List.of()).ifPresent(_ -> standby.disown(draft.step()));
	}

	private void warnOfStandby(Node node, ResourceList after) {
		List<String> left = after.services().stream().filter(r -> r.nodes().contains(node.name()))
				.map(Resource::name).toList();
		if (!left.isEmpty()) {
			draft.warnings.add(node.name() + " will not be empty: the cluster cannot stop " + WordList.of(left)
					+ ", because of maintenance mode or a failure.");
		}
		if (after.nodes().stream().filter(n -> n.isOnline() && !n.isInStandby()).count() == 1) {
			draft.warnings.add("Only one node is left, so nothing can fail over until the standby ends.");
		}
	}

	private void nodeAttribute(Node node, String name, boolean isOn, boolean wasOn) {
		String owner = "--node " + quote(node.uname());
		Predicate<CibElement> isThisNode = element -> element.get("uname").equals(node.uname());
		if (isOn && !wasOn) {
			commands.add(CibCommand.attribute(owner, name, Optional.of("on")));
		}
		if (!isOn && cib.configuration().all("node").filter(isThisNode).anyMatch(n -> hasTrue(n, name))) {
			commands.add(CibCommand.attribute(owner, name, Optional.of("off")
					.filter(_ -> designed.all("node").filter(isThisNode).anyMatch(n -> has(n, name)))));
		}
		if (!isOn && cib.all("node_state").filter(isThisNode).anyMatch(state -> hasTrue(state, name))) {
			commands.add(CibCommand.attribute(owner + " --lifetime reboot", name, Optional.empty()));
		}
	}

	private static boolean has(CibElement owner, String name) {
		return owner.all("nvpair").anyMatch(pair -> pair.get("name").equals(name));
	}

	private static boolean hasTrue(CibElement owner, String name) {
		return owner.all("nvpair").anyMatch(p -> p.get("name").equals(name) && CibElement.isTrue(p.get("value")));
	}

	private void maintenance(boolean isOn) throws IOException {
		draft.resolveNode();
		Request request = draft.request;
		String state = isOn ? " is in maintenance mode" : " is not in maintenance mode";
		String sentence;
		if (!request.subject().isEmpty()) {
			draft.needQuorum();
			sentence = request.subject() + state;
			for (Resource resource : draft.subjects()) {
				resourceMaintenance(resource, isOn);
				draft.goal(resource.name() + state, resource.id(), now -> now.is(Mark.UNMANAGED) == isOn);
			}
		} else if (!request.node().isEmpty()) {
			Node node = draft.node(request.node());
			sentence = node.name() + state;
			nodeAttribute(node, "maintenance", isOn, node.isInMaintenance());
			draft.goals.put(sentence, now -> now.node(node.name()).filter(n -> n.isInMaintenance() == isOn)
					.isPresent());
		} else {
			sentence = "The cluster" + state;
			if (list.isInMaintenance() != isOn) {
				commands.add(CibCommand.attribute("--type crm_config", "maintenance-mode", Optional
						.of(String.valueOf(isOn)).filter(_ -> isOn || has(designed.section("crm_config"),
								"maintenance-mode"))));
			}
			draft.goals.put(sentence, now -> now.isInMaintenance() == isOn);
			List<String> others = Stream.concat(list.nodes().stream().filter(Node::isInMaintenance).map(Node::name),
					list.services().stream().filter(r -> r.is(Mark.UNMANAGED)).map(Resource::name)).toList();
			if (!isOn && !list.isInMaintenance() && !others.isEmpty()) {
				draft.warnings.add("Still in maintenance mode, or unmanaged: " + WordList.of(others)
						+ ". Name each to end that.");
			}
		}
		Optional<ActionPrediction> prediction = finish(sentence + " already.", List.of());
		if (prediction.isPresent() && isOn) {
			draft.warnings.add("Until maintenance mode ends, nothing in it is monitored, restarted or moved, even if "
					+ "it fails.");
		} else if (prediction.isPresent()) {
			draft.warnings.add("The prediction does not know what was started or stopped by hand meanwhile. Pacemaker "
					+ "checks that first, and corrects it.");
			guardUnwatchedNodes(prediction.get());
		}
	}

	/** A Pacemaker that stops in maintenance mode leaves its resources running. */
	private void guardUnwatchedNodes(ActionPrediction prediction) throws Refusal {
		List<String> starting = prediction.changes().stream().filter(change -> !change.isFenceDevice()
				&& (change.kind() == ResourceChange.Kind.START || change.kind() == ResourceChange.Kind.PROMOTE))
				.map(ResourceChange::service).distinct().toList();
		for (SurveyedNode node : draft.state.nodes().stream().filter(one -> !one.runs("pacemakerd")).toList()) {
			String doubt = "what still runs on " + node.name() + ", where Pacemaker is stopped. ";
			if (!starting.isEmpty() && !isAccountedFor(draft.node(node.name()).uname())) {
				throw new Refusal(RefusalCode.STILL_ACTIVE, "The cluster does not know " + doubt + WordList.of(starting)
						+ " could run twice. First use " + operate("start", node.name())
						+ ", or switch that node off.");
			}
			draft.warnings.add("Not checked: " + doubt + "It would then run twice. Start the cluster there first.");
		}
	}

	/** The scheduler, and so the prediction, acts on a node's resource history. Fencing erases that history. */
	private boolean isAccountedFor(String uname) {
		return cib.all("node_state").filter(state -> state.get("uname").equals(uname))
				.flatMap(state -> state.all("lrm_resource")).findAny().isPresent()
				|| draft.state.quorateMonitor().stream().flatMap(monitor -> monitor.report().fencings().stream())
						.anyMatch(fencing -> fencing.target().equals(uname) && fencing.status().equals("success"));
	}

	private void resourceMaintenance(Resource resource, boolean isOn) throws Refusal {
		CibElement element = element(resource);
		if (isOn) {
			if (!isSet(element, "maintenance", CibElement::isTrue)) {
				setMeta(element, "maintenance", Optional.of("true"));
			}
			return;
		}
		if (list.isInMaintenance()) {
			throw new Refusal(RefusalCode.HELD, "The whole cluster is in maintenance mode. End that first.");
		}
		for (Node node : list.nodes()) {
			if (node.isInMaintenance() && resource.nodes().contains(node.name())) {
				throw new Refusal(RefusalCode.HELD,
						node.name() + " is in maintenance mode, with all that runs there. End that first.");
			}
		}
		refuseIfInherited(element, "maintenance", CibElement::isTrue, "is in maintenance mode");
		refuseIfInherited(element, "is-managed", value -> !CibElement.isTrue(value), "is unmanaged");
		reset(element, "maintenance", CibElement::isTrue, "false");
		reset(element, "is-managed", value -> !CibElement.isTrue(value), "true");
	}

	private CibElement element(Resource resource) throws Refusal {
		return Optional.ofNullable(ids.get(resource.id())).filter(CibElement::isResource).orElseThrow(
				() -> new Refusal(RefusalCode.UNKNOWN_NAME,
						resource.id() + " is not in the CIB: Pacemaker made it, or it has been deleted."));
	}

	private static boolean isSet(CibElement resource, String name, Predicate<String> test) {
		return resource.pair(META, name).map(pair -> pair.get("value")).filter(test).isPresent();
	}

	private void setMeta(CibElement resource, String name, Optional<String> value) {
		boolean hasRelative = resource.topResource().all().stream()
				.anyMatch(other -> other != resource && other.pair(META, name).isPresent());
		commands.add(CibCommand.meta(resource.id(), name, value, hasRelative));
	}

	private void refuseIfInherited(CibElement resource, String name, Predicate<String> holds, String state)
			throws Refusal {
		for (CibElement parent = resource.parent(); parent.isResource(); parent = parent.parent()) {
			if (isSet(parent, name, holds)) {
				throw new Refusal(RefusalCode.HELD,
						resource.id() + " is part of " + parent.id() + ", which " + state + " as a whole. "
						+ "Name " + parent.id() + " instead.");
			}
		}
	}

	/** Ends a setting on a resource and all that is in it. */
	private void reset(CibElement resource, String name, Predicate<String> holds, String neutral) {
		boolean isDefault = isSet(cib.configuration().section("rsc_defaults"), name, holds);
		Map<String, CibElement> designedIds = designed.byId();
		for (CibElement part : resource.all().stream().filter(CibElement::isResource).toList()) {
			if (isSet(part, name, holds) || isDefault && part == resource && part.pair(META, name).isEmpty()) {
				boolean isDesigned = Optional.ofNullable(designedIds.get(part.id())).flatMap(r -> r.pair(META, name))
						.isPresent();
				setMeta(part, name, Optional.of(neutral).filter(_ -> isDefault || isDesigned));
			}
		}
	}

	private void enable() throws IOException {
		draft.needQuorum();
		List<Resource> subjects = draft.subjects();
		Predicate<String> holds = role -> role.matches("(?i)Stopped|Unpromoted|Slave");
		for (Resource resource : subjects) {
			refuseIfInherited(element(resource), ROLE, holds, "is disabled");
			reset(element(resource), ROLE, holds, "Started");
			draft.goal(resource.name() + " is enabled", resource.id(), now -> !now.is(Mark.DISABLED));
		}
		Optional<ActionPrediction> prediction = finish(draft.request.subject() + " is enabled already.", List.of());
		ResourceList after = prediction.map(ActionPrediction::after).orElse(list);
		CibElement then = prediction.map(ActionPrediction::cib).orElse(draft.cib());
		for (Resource resource : subjects) {
			after.resource(resource.id()).filter(r -> r.state() != State.RUNNING).ifPresent(r -> draft.warnings
					.add(r.name() + " will not run. " + draft.why(then, r, Optional.empty())));
		}
	}

	private void disable() throws IOException {
		draft.needQuorum();
		List<Resource> subjects = draft.subjects();
		for (Resource resource : subjects) {
			CibElement element = element(resource);
			// A member's own role goes before that of its group.
			element.all().stream().filter(part -> part == element || part.pair(META, ROLE).isPresent())
					.filter(part -> !isSet(part, ROLE, "Stopped"::equalsIgnoreCase))
					.forEach(part -> setMeta(part, ROLE, Optional.of("Stopped")));
			draft.goal(resource.name() + " is disabled", resource.id(), now -> now.is(Mark.DISABLED));
			if (resource.is(Mark.FENCE_DEVICE)) {
				draft.warnings.add("A disabled fence device is never used. If a node that needs it fails, its services "
						+ "do not come back.");
			}
		}
		finish(draft.request.subject() + " is disabled already.",
				subjects.stream().flatMap(r -> list.top(r).withMembers()).map(Resource::id).toList())
				.ifPresent(prediction -> subjects.stream().flatMap(r -> prediction.after().resource(r.id()).stream())
						.filter(r -> !r.nodes().isEmpty()).forEach(r -> draft.warnings.add(r.name()
								+ " will keep running. " + draft.why(prediction.cib(), r, Optional.empty()))));
	}

	private void ban() throws IOException {
		draft.needQuorum();
		Resource resource = list.top(draft.subjects().getFirst());
		if (draft.request.node().isEmpty() && resource.activeNodes().size() != 1) {
			throw new Refusal(RefusalCode.CONSENT,
					resource.name() + " is " + resource.placement() + ". Name the node to ban it from.");
		}
		Node node = draft.node(draft.request.node().isEmpty() ? resource.activeNodes().getFirst()
				: draft.request.node());
		draft.request = new Request(Request.Kind.BAN, resource.name(), node.name());
		String id = CibCommand.banId(resource.id(), node.uname());
		Optional<Constraint> present = resource.constraints().stream().filter(ban -> ban.id().equals(id)).findFirst();
		if (present.isEmpty()) {
			if (ids.containsKey(id)) {
				// It has expired, and crm_resource would merge the new ban into it.
				commands.add(CibCommand.deleteConstraint(id));
			}
			commands.add(CibCommand.ban(draft.design.cluster(), resource.id(), node.uname(),
					resource.is(Mark.PROMOTABLE)));
		}
		String sentence = resource.name() + " is " + present.map(Constraint::text).orElse("banned from " + node.name());
		draft.goal(sentence, resource.id(), now -> now.constraints().stream().anyMatch(ban -> ban.id().equals(id)));
		finish(sentence + " already.", List.of()).ifPresent(_ -> draft.warnings.add("Until you clear the ban, "
				+ resource.name() + " cannot fail over to " + node.name() + "."));
	}

	private void clear() throws IOException {
		draft.needQuorum();
		for (Resource resource : draft.subjects()) {
			Set<String> members = resource.withMembers().map(Resource::id).collect(Collectors.toSet());
			cib.configuration().all("rsc_location").filter(constraint -> members.contains(constraint.get("rsc"))
					&& CibOwnership.ofConstraint(constraint.id()) == ValueOwner.OPERATOR)
					.forEach(constraint -> commands.add(CibCommand.deleteConstraint(constraint.id())));
			draft.goal(resource.name() + " has no move or ban", resource.id(),
					now -> now.withMembers().allMatch(r -> r.constraints().isEmpty()));
		}
		finish(draft.request.subject() + " has no move or ban.", List.of());
	}

	private void cleanup() throws IOException {
		draft.resolveNode();
		Request request = draft.request;
		Optional<Node> node = request.node().isEmpty() ? Optional.empty() : Optional.of(draft.node(request.node()));
		// crm_resource cleans up the whole group or clone of a member.
		List<Resource> subjects = request.subject().isEmpty() ? list.resources()
				: draft.subjects().stream().map(list::top).toList();
		Set<String> primitives = subjects.stream().flatMap(Resource::withMembers).map(Resource::id)
				.collect(Collectors.toSet());
		Predicate<ResourceList.Failure> isMeant = failure -> primitives.contains(failure.resource())
				&& node.filter(n -> !n.name().equals(failure.node())).isEmpty();
		list.failures().stream().filter(isMeant).forEach(failure -> draft.facts.add(failure.text()));
		EditCib edit = draft.edit();
		endBansAfterFailure(edit, primitives, node);
		CibElement cleaned = edit.cib().copy();
		boolean hasFailures = FailureHistory.forget(cleaned, primitives, node.map(Node::uname))
				|| list.failures().stream().anyMatch(isMeant);
		// The history of a node that is still away tells whether it was fenced.
		Predicate<Node> isBackAfterFailedFencing = other -> request.subject().isEmpty() && other.isOnline()
				&& other.hasFailedFencing() && node.orElse(other).name().equals(other.name());
		List<Node> targets = fenceable(list.nodes().stream().filter(isBackAfterFailedFencing).toList());
		if (!hasFailures && targets.isEmpty() && commands.isEmpty()) {
			draft.effects.add("There are no " + (draft.facts.isEmpty() ? "" : "other ") + "failures to clean up.");
			return;
		}
		List<String> options = (request.subject().isEmpty() ? Stream.of("")
				: subjects.stream().map(r -> " --resource " + quote(r.id())))
				.map(resource -> resource + node.map(n -> " --node " + quote(n.uname())).orElse("")).toList();
		draft.goals.put("The failures are cleared", now -> now.failures().stream().noneMatch(isMeant)
				&& targets.stream().flatMap(target -> now.node(target.name()).stream())
						.noneMatch(Node::hasFailedFencing));
		targets.forEach(target -> edit.forgetFencing(target.uname()));
		show(edit.cleanUp(hasFailures ? options : List.of(), cleaned));
		edit.add(draft.step(), draft.speaker(), List.of());
		draft.warnings.add("The prediction assumes that the cause has been fixed. If not, it fails again.");
		targets.forEach(target -> draft.warnings.add("The cluster forgets every attempt to fence " + target.name()
				+ ". Only a fence test shows that the next one will work."));
	}

	/** They stand in for failures, so the cleanup after a repair ends them. */
	private void endBansAfterFailure(EditCib edit, Set<String> resources, Optional<Node> node) throws IOException {
		for (CibElement ban : cib.configuration().all("rsc_location").toList()) {
			if (CibOwnership.isBanAfterFailure(ban.id(), ban.get("resource-discovery"), ban.get("role"))
					&& resources.contains(ban.get("rsc"))
					&& node.filter(other -> !other.uname().equals(ban.get("node"))).isEmpty()) {
				draft.facts.add(ban.get("rsc") + " is banned from " + ban.get("node") + " since it failed there");
				commands.add(CibCommand.deleteConstraint(ban.id()));
			}
		}
		edit.runAtOnce(commands);
	}

	/** Status trusts fencing again once its failure is forgotten, so the devices are asked first. */
	private List<Node> fenceable(List<Node> failed) throws IOException {
		List<Node> fenceable = new ArrayList<>();
		for (Node node : failed) {
			draft.facts.add("fencing of " + node.name() + " failed earlier");
			List<String> faults = new FenceDeviceCheck(draft).faultsFor(node);
			if (faults.isEmpty()) {
				fenceable.add(node);
			} else {
				draft.warnings.add("The failed fencing of " + node.name()
						+ " stays on record until its devices answer. "
						+ String.join(" ", faults));
			}
		}
		return fenceable;
	}
}
