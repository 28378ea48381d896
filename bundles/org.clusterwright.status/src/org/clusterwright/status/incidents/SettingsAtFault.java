package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;

/** Finds the settings behind one verdict. Each is a sentence that ends in its place. */
final class SettingsAtFault {
	/** A shorter value, such as "1" or "yes", would be found in any message. */
	private static final int SHORTEST_VALUE = 4;
	private static final Pattern LOGGED_TIMEOUT = Pattern.compile("Timed Out after ([0-9]+)s\\b");
	private static final List<String> LOGIN = List.of("ip", "ipaddr", "ipport", "username", "login");

	private final Configuration configuration;
	private final ResourceGraph cib;
	private final IncidentVerdict verdict;
	private final List<String> found = new ArrayList<>();

	SettingsAtFault(Configuration configuration, IncidentVerdict verdict) {
		this.configuration = configuration;
		this.verdict = verdict;
		cib = configuration.cib();
	}

	List<String> find() {
		switch (verdict.kind()) {
			case "no-fence-device" -> hostLists();
			case "fencing-failed" -> devicesOfTheNode();
			case "fence-race" -> delays();
			case "split-brain", "active-twice", "dlm-blocked", "dlm-merge" -> fencingOff();
			case "stall", "token" -> token();
			case "network" -> singleLink();
			case "quorum-lost" -> twoNodes();
			default -> failedResource();
		}
		return found.stream().distinct().toList();
	}

	private void add(String sentence, Origin origin) {
		found.add(VisibleText.of(sentence + " (" + configuration.places().apply(origin) + ")"));
	}

	private void failedResource() {
		Optional<CibResource> resource = cib.resource(verdict.subject().resource());
		if (resource.isEmpty()) {
			return;
		}
		String id = resource.get().id();
		resource.get().parameters().forEach((name, value) -> {
			if (value.value().length() >= SHORTEST_VALUE && !PasswordFinder.holds(name, value.value())
					&& !value.value().equals(id) && verdict.cause().contains(value.value())) {
				add("The agent names the " + name + " of " + id + ": " + value.value(), value.origin());
			}
		});
		if (resource.get().isFenceDevice()) {
			add(id + " is " + login(resource.get()), resource.get().element().origin());
		} else if (!verdict.subject().timedOut().isEmpty()) {
			timeout(resource.get(), verdict.subject().timedOut());
		}
	}

	private void timeout(CibResource resource, String action) {
		Optional<Effective<String>> own = resource.element().all()
				.filter(op -> op.tag().equals("op") && op.value("name").filter(action::equals).isPresent())
				.flatMap(op -> Stream.ofNullable(op.attributes().get("timeout"))).findFirst();
		Optional<Effective<String>> timeout = own
				.or(() -> Optional.ofNullable(cib.cib().settings("op_defaults").get("timeout")));
		boolean differs = LOGGED_TIMEOUT.matcher(verdict.cause()).results().anyMatch(logged -> timeout
				.filter(value -> value.value().matches("[0-9]+s?") && !value.value().matches(logged.group(1) + "s?"))
				.isPresent());
		add(timeout.map(value -> "The " + action + " timeout of " + resource + " is " + value.value()
				+ (differs ? " here, but the cluster ran with another" : "")
				+ (own.isPresent() ? "" : ", from the defaults of all operations"))
				.orElse(resource + " has no " + action + " timeout, so Pacemaker's 20s apply"),
				timeout.map(Effective::origin).orElse(resource.element().origin()));
	}

	private List<CibResource> devices() {
		return cib.resources().stream().filter(CibResource::isFenceDevice).toList();
	}

	/** The node as the log spells it: Pacemaker compares whole names. */
	private String target() {
		return verdict.subject().node();
	}

	private boolean mayFenceTarget(CibResource device) {
		return cib.fencing().device(device.id()).orElseThrow().isFor(target());
	}

	private void hostLists() {
		fencingOff();
		if (devices().isEmpty()) {
			add("There is no fence device", cib.cib().root().origin());
		}
		boolean isListed = devices().stream().anyMatch(this::mayFenceTarget);
		for (CibResource device : target().isEmpty() ? List.<CibResource>of() : devices()) {
			StonithDevice registered = cib.fencing().device(device.id()).orElseThrow();
			List<String> listed = List.copyOf(registered.listed().keySet());
			if (!isListed) {
				add(device + (listed.isEmpty() ? " does not list " : " lists " + WordList.of(listed) + ", but not ")
						+ target(), device.element().origin());
			} else if (mayFenceTarget(device)
					&& device.meta("target-role").filter("Stopped"::equalsIgnoreCase).isPresent()) {
				add(device + " is disabled", device.meta().get("target-role").origin());
			} else if (listed.isEmpty() && registered.isAsked()) {
				add(device + " has neither pcmk_host_list nor pcmk_host_map, so the device must know the name "
						+ target(), device.element().origin());
			}
		}
	}

	private void devicesOfTheNode() {
		for (CibResource device : devices().stream().filter(this::mayFenceTarget).toList()) {
			add(target() + " is fenced by " + device + ": " + login(device), device.element().origin());
		}
	}

	private static String login(CibResource device) {
		return device.agent().replace("stonith:", "") + LOGIN.stream()
				.flatMap(name -> device.parameter(name).map(value -> " " + name + "=" + value).stream())
				.collect(Collectors.joining());
	}

	private void delays() {
		boolean isDelayed = cib.property("priority-fencing-delay").isPresent() || devices().stream().anyMatch(
				device -> Stream.of("delay", "pcmk_delay_base", "pcmk_delay_max").flatMap(name -> device.parameter(name)
						.stream()).anyMatch(value -> value.matches(".*[1-9].*")));
		if (!isDelayed && !devices().isEmpty()) {
			add("No fence device has a delay", devices().getFirst().element().origin());
		}
	}

	private void fencingOff() {
		cib.property("stonith-enabled").filter(value -> !CibResource.isTrue(value.value()))
				.ifPresent(value -> add("Fencing is off: stonith-enabled is " + value.value(), value.origin()));
	}

	private void token() {
		configuration.corosync().flatMap(file -> file.child("totem")).ifPresent(totem -> {
			Optional<Effective<String>> token = Optional.ofNullable(totem.attributes().get("token"));
			add(token.map(value -> "The token timeout is " + value.value() + " ms")
					.orElse("The token timeout is corosync's default"),
					token.map(Effective::origin).orElse(totem.origin()));
		});
	}

	private List<ConfigElement> nodes() {
		return configuration.corosync().flatMap(file -> file.child("nodelist")).map(list -> list.children("node"))
				.orElse(List.of());
	}

	private void singleLink() {
		nodes().stream().findFirst().filter(node -> node.value("ring1_addr").isEmpty())
				.ifPresent(node -> add("Corosync has only one link", node.origin()));
	}

	private void twoNodes() {
		configuration.corosync().flatMap(file -> file.child("quorum"))
				.filter(quorum -> nodes().size() == 2 && quorum.child("device").isEmpty()
						&& quorum.value("two_node").filter("1"::equals).isEmpty())
				.ifPresent(quorum -> add("The two nodes have neither two_node nor a quorum device", quorum.origin()));
	}
}
