package org.clusterwright.tests.failure;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.why.Blocker;

/** Takes what "why" has named out of a CIB, and nothing else. */
record CauseRemoval(ConfigElement cib) {
	void remove(Blocker cause) {
		switch (cause.kind()) {
		case NO_QUORUM -> cib.set("have-quorum", "1");
		case NO_FENCE_DEVICE -> part(part(cib, "configuration"), "resources").add("primitive", cib.origin())
				.set("id", "added-device").set("class", "stonith").set("type", "fence_xvm");
		case ALL_STOPPED -> unset(cib, "stop-all-resources");
		case MAINTENANCE -> unset(cib, "maintenance-mode");
		case SHUTDOWN_LOCK -> unset(cib, "shutdown-lock");
		case DISABLED, KEPT_UNPROMOTED -> unsetMeta(cause, "target-role");
		case UNMANAGED -> unsetMeta(cause, "is-managed|maintenance");
		case LIMIT -> unsetMeta(cause, cause.element().replace("promoted", "(promoted|master)"));
		case STANDBY -> node(cause).forEach(node -> unset(node, "standby"));
		case NODE_MAINTENANCE -> node(cause).forEach(node -> unset(node, "maintenance"));
		case UNHEALTHY -> node(cause).forEach(node -> unset(node, "#health.*"));
		case OFFLINE, UNFENCED, CHANGING -> unset(state(cause).set("in_ccm", "true").set("crmd", "online")
				.set("join", "member").set("expected", "member"), "shutdown|terminate");
		case FAILED -> cleanUp(cause);
		case TICKET -> {
			delete(cib, part -> part.tag().equals("ticket_state") && part.id().equals(cause.element()));
			part(part(cib, "status"), "tickets").add("ticket_state", cib.origin()).set("id", cause.element())
					.set("granted", "true");
		}
		// In a bundle, the agent may set it on the node inside the container.
		case PROMOTION_SCORE -> Stream.concat(Stream.of(state(cause)), part(cib, "status").children().stream()
				.filter(state -> state.tag().equals("node_state")
						&& (state.value("remote_node").isPresent() || state.value("crmd").isEmpty())))
				.toList().forEach(state -> {
					unset(state, Pattern.quote(cause.element()) + "(:.*)?");
					pair(part(part(state, "transient_attributes"), "instance_attributes"), cause.element(), "10000");
				});
		case FULL -> {
			unset(node(cause).getFirst(), Pattern.quote(cause.element()));
			pair(part(node(cause).getFirst(), "utilization"), cause.element(), "999999999");
		}
		case NOT_ADMITTED -> constraints().add("rsc_location", cib.origin())
				.set("id", "admit-" + constraints().children().size()).set("rsc", cause.resource())
				.set("node", cause.node()).set("score", "0")
				.set("resource-discovery", cause.detail().endsWith("exclusive") ? "exclusive" : "always");
		// Only its bans go, since the same constraint may admit the resource to other nodes.
		default -> constraints().children().stream().filter(constraint -> constraint.id().equals(cause.element()))
				.flatMap(ConfigElement::all).filter(part -> part.attributes().remove("score-attribute") != null
						|| part.value("score").filter(score -> score.startsWith("-") || cause.node().isEmpty())
								.isPresent()).forEach(part -> part.set("score", "0"));
		}
	}

	private void cleanUp(Blocker cause) {
		String id = Pattern.quote(cause.resource()) + "(:[0-9]+)?";
		unset(state(cause), "(fail-count|last-failure)-" + id + "(#.*)?");
		delete(state(cause), part -> part.tag().equals("lrm_resource") && part.id().matches(id));
	}

	private ConfigElement constraints() {
		return part(part(cib, "configuration"), "constraints");
	}

	private List<ConfigElement> node(Blocker cause) {
		return cib.all().filter(part -> part.value("uname").orElse("").equals(cause.node())).toList();
	}

	private ConfigElement state(Blocker cause) {
		String id = node(cause).stream().map(ConfigElement::id).findFirst().orElse(cause.node());
		return part(cib, "status").children("node_state").stream().filter(state -> state.id().equals(id)).findFirst()
				.orElseGet(() -> part(cib, "status").add("node_state", cib.origin()).set("id", id)
						.set("uname", cause.node()));
	}

	private void unsetMeta(Blocker cause, String names) {
		List<String> ids = cib.all().filter(part -> part.id().equals(cause.resource()))
				.flatMap(part -> Stream.concat(Stream.of(part.id()), part.value("template").stream())).toList();
		cib.all().filter(part -> ids.contains(part.id()) || part.tag().equals("rsc_defaults"))
				.flatMap(owner -> owner.children().stream()).filter(set -> set.tag().endsWith("_attributes")).toList()
				.forEach(set -> unset(set, names));
	}

	private static ConfigElement part(ConfigElement owner, String tag) {
		return owner.child(tag).orElseGet(() -> owner.add(tag, owner.origin()).set("id", owner.id() + tag));
	}

	private static void pair(ConfigElement set, String name, String value) {
		set.add("nvpair", set.origin()).set("id", set.id() + name).set("name", name).set("value", value);
	}

	private static void unset(ConfigElement owner, String names) {
		delete(owner, part -> part.tag().equals("nvpair") && part.value("name").orElse("").matches(names));
	}

	private static void delete(ConfigElement owner, Predicate<ConfigElement> test) {
		owner.all().toList().forEach(part -> part.children().removeIf(test));
	}
}
