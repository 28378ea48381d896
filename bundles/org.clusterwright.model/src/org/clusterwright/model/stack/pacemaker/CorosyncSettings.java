package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.Votes;
import org.eclipse.emf.ecore.EObject;

/** The times and votes of corosync.conf, after {@code configure} is applied. Sections and keys are the design's. */
final class CorosyncSettings {
	private final EffectiveCluster cluster;
	private final Map<String, Span> times = new HashMap<>();
	private ConfigElement tree;

	CorosyncSettings(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	Span time(String section, String key) {
		return times.computeIfAbsent(section + " " + key, source -> {
			if (block().isEmpty()) {
				return Span.of(cluster, section, key);
			}
			Optional<Effective<String>> set = written(section, key);
			long millis = set.map(Effective::value).flatMap(CorosyncSettings::number)
					.or(() -> byDefault(section, key).flatMap(Span::millis)).orElse(0L);
			return new Span(millis, source, set.map(value -> value.origin().element()));
		});
	}

	String text(String section, String key) {
		return written(section, key).map(Effective::value).or(() -> byDefault(section, key)).orElse("");
	}

	/** A switch of the quorum section, by its name in the file. */
	Optional<Boolean> isOn(String name) {
		return quorum().flatMap(quorum -> quorum.value(name)).map(value -> !value.equals("0"));
	}

	/** Pacemaker does not start without one. On corosync 1, its own plugin or cman counts the votes. */
	boolean hasProvider() {
		return StatedVersions.of(cluster).corosyncIsBefore("2")
				|| quorum().flatMap(quorum -> quorum.value("provider")).isPresent();
	}

	/** Absent without a {@code configure} block. */
	Optional<Votes> votes() {
		return block().map(block -> {
			Map<EffectiveNode, Long> ofNodes = new IdentityHashMap<>();
			cluster.nodes().forEach(node -> ofNodes.put(node, votes(node)));
			Optional<Votes.Device> device = device().map(this::device);
			long total = ofNodes.values().stream().mapToLong(Long::longValue).sum()
					+ device.map(Votes.Device::votes).orElse(0L);
			// votequorum turns two_node off if there are more nodes, a device or a tie-breaker.
			boolean twoNode = isOn("two_node").orElse(false) && cluster.nodes().size() <= 2 && device.isEmpty()
					&& !isOn("auto_tie_breaker").orElse(false);
			long expected = number(text("votequorum", "expected-votes")).orElse(0L);
			long needed = twoNode ? 1 : Math.max(expected, total) / 2 + 1;
			return new Votes(ofNodes::get, device, total, needed, twoNode,
					Optional.of(block).filter(_ -> !hasProvider()));
		});
	}

	private long votes(EffectiveNode node) {
		List<ConfigElement> listed = tree().child("nodelist").map(list -> list.children("node")).orElse(List.of());
		return listed.stream().filter(entry -> entry.origin().element() == node.design()).findFirst()
				.flatMap(entry -> entry.value("quorum_votes")).flatMap(CorosyncSettings::number).orElse(1L);
	}

	/** Without a number of votes, votequorum gives the device one fewer than there are nodes. */
	private Votes.Device device(ConfigElement section) {
		return new Votes.Device(section.origin().element(),
				section.value("votes").flatMap(CorosyncSettings::number).orElse(cluster.nodes().size() - 1L),
				section.child("net").flatMap(net -> net.value("host")),
				section.child("heuristics").filter(tests -> !tests.value("mode").orElse("off").equals("off"))
						.map(tests -> tests.origin().element()));
	}

	private Optional<Effective<String>> written(String section, String key) {
		String name = Parameter.nativeName(key);
		Optional<ConfigElement> element = switch (section) {
			case "votequorum" -> quorum();
			case "qdevice" -> device().flatMap(device -> device.value(name).isPresent() ? Optional.of(device)
					: device.child("net"));
			default -> tree().child(section);
		};
		return element.map(found -> found.attributes().get(name));
	}

	private Optional<String> byDefault(String section, String key) {
		return cluster.daemons().byDefault(section, key);
	}

	private Optional<ConfigElement> device() {
		return quorum().flatMap(quorum -> quorum.child("device")).filter(device -> device.value("model").isPresent());
	}

	private Optional<ConfigElement> quorum() {
		return tree().child("quorum");
	}

	private Optional<EObject> block() {
		return ConfigFile.COROSYNC.block(cluster.design()).map(EObject.class::cast);
	}

	private ConfigElement tree() {
		if (tree == null) {
			tree = CorosyncTree.of(cluster);
		}
		return tree;
	}

	private static Optional<Long> number(String text) {
		return Optional.of(text).filter(digits -> digits.matches("[0-9]{1,9}")).map(Long::parseLong);
	}
}
