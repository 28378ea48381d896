package org.clusterwright.remote.ui.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.remote.SshSecurity;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.osgi.util.NLS;

/** The state of a node in words. */
final class NodeText {
	private static final double NANOS = 1e6;

	private NodeText() {
	}

	static String state(LiveNode node) {
		String state = power(node).orElseGet(() -> connection(node));
		return node.isInDesign() || node.cluster().login().others().contains(node.name()) ? state
				: NLS.bind(Messages.state_leftDesign, state);
	}

	/** Of a practice node that is not running; this explains whatever its connection does. */
	static Optional<String> power(LiveNode node) {
		return LiveClusters.practice(node.cluster()).flatMap(Practice::running).map(r -> r.state().nodes().get(node.name())).map(power -> switch (power) {
			case OFF -> Messages.state_poweredOff;
			case FIRMWARE -> Messages.state_booting;
			case HUNG -> Messages.state_crashed;
			case RUNNING -> null;
		});
	}

	private static String connection(LiveNode node) {
		return switch (node.state()) {
			case LinkState.Off off -> Messages.state_off;
			case LinkState.Connecting connecting -> Messages.state_connecting;
			case LinkState.Up up -> isSilent(up) ? NLS.bind(Messages.state_silent, up.latency().toSeconds())
					: node.warnings().stream().anyMatch(SshSecurity::isAboutSetting) ? Messages.state_upIgnoring : Messages.state_up;
			case LinkState.Lost lost -> NLS.bind(lost.obstacle() == Obstacle.SILENT ? Messages.state_noAnswer : Messages.state_lost, Math.max(0, Duration.between(Instant.now(), lost.nextTry()).toSeconds()));
			case LinkState.Failed failed -> failed.changedKey().isPresent() ? Messages.state_keyChanged : switch (failed.obstacle()) {
				case HOST_KEY -> Messages.state_keyRefused;
				case LOGIN -> Messages.state_failed;
				case ALGORITHMS -> Messages.state_legacy;
				default -> Messages.state_off;
			};
		};
	}

	/** It has been asked and says nothing, as a node does that has just died. */
	static boolean isSilent(LinkState state) {
		return state instanceof LinkState.Up up && up.isSilent();
	}

	/** In milliseconds. */
	static String latency(LiveNode node) {
		if (!(node.state() instanceof LinkState.Up up) || isSilent(up)) {
			return "";
		}
		double millis = up.latency().toNanos() / NANOS;
		return NLS.bind(Messages.latency_millis, millis < 10 ? String.valueOf(Math.round(millis * 10) / 10.0) : String.valueOf(Math.round(millis)));
	}

	/** Who is logged in where; empty before the first attempt. */
	static String login(LiveNode node) {
		return Stream.of(node.watch(), node.shells()).flatMap(l -> l.host().stream()).findFirst().map(h -> h.user() + "@" + h.address() + (h.port() == 22 ? "" : ":" + h.port())).orElse("");
	}

	/** What there is no room for in a table: why a node is not there, and what to know of its connections. */
	static String detail(LiveNode node) {
		Optional<String> why = Stream.of(node.watch(), node.shells()).map(HostLink::state).flatMap(NodeText::why).findFirst();
		return Stream.of(Stream.of(login(node)).filter(l -> !l.isEmpty()), why.stream(), node.warnings().stream(), node.isInDesign() ? Stream.<String>empty() : Stream.of(Messages.node_notInDesign)).flatMap(s -> s).map(HostText::plain)
				.collect(Collectors.joining("\n"));
	}

	private static Stream<String> why(LinkState state) {
		return switch (state) {
			case LinkState.Lost lost -> Stream.of(lost.why());
			case LinkState.Failed failed when failed.obstacle() == Obstacle.ALGORITHMS -> Stream.of(Messages.node_legacy);
			case LinkState.Failed failed -> Stream.of(failed.changedKey().isPresent() ? Messages.changed_detail : failed.why());
			default -> Stream.empty();
		};
	}
}
