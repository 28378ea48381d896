package org.clusterwright.core.imports;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.SshHop;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;

/**
 * How to log in to a cluster of which only one address is known.
 *
 * @param address   {@code ssh://[user@]host[:port]}
 * @param adjust    applies the user's further choices to each host
 * @param questions gives each connection somebody to ask; they should share their answers
 */
public record AddressLogin(String address, SshConfig config, UnaryOperator<SshHost> adjust,
		Supplier<SshQuestions> questions) {
	/** An address that nothing answers at within this time is taken to be on a network that only the nodes are in. */
	private static final int DIALING_MILLIS = 2000;
	private static final int USUAL_PORT = 22;

	/** The host that the address names. */
	public SshHost host() throws IOException {
		return adjust.apply(SshSource.host(address, config));
	}

	/** It is not connected yet. */
	public HostLink link(SshHost host) {
		return new HostLink(() -> host, questions.get());
	}

	/**
	 * The ways to a member, the best first. An entry in the SSH configuration is the only one.
	 *
	 * @param addresses those that the first host knows for it
	 */
	List<SshHost> routes(ReadMachine.Listed member, List<String> addresses) throws IOException {
		List<String> names = Stream.concat(Stream.of(member.name(), ReadMachine.shortName(member.name())),
				Stream.concat(member.addresses().stream(), addresses.stream())).distinct().toList();
		SshHost first = host();
		for (String name : names) {
			if (config.names(name)) {
				return List.of(host(name, first, Map.of()));
			}
		}
		// The first host's port may be the cluster's own, or one that is forwarded to it.
		List<Integer> ports = config.sets("port", member.name()) ? List.of(host(member.name(), first, Map.of()).port())
				: Stream.of(first.port(), USUAL_PORT).distinct().toList();
		List<SshHost> direct = new ArrayList<>();
		List<SshHost> jumps = new ArrayList<>();
		for (String at : Stream.concat(Stream.of(member.name()), addresses.stream()).distinct().toList()) {
			for (int port : ports) {
				SshHost host = host(member.name(), first, Map.of("hostname", at, "port", String.valueOf(port)))
						.beside(first);
				direct.add(host);
				if (addresses.contains(at)) {
					jumps.add(host.behind(first));
				}
			}
		}
		return Stream.concat(answering(direct).stream(), jumps.stream()).toList();
	}

	/** What a design has to say of the way to a member; nothing if the SSH configuration says it all. */
	List<SshHop> routeToKeep(FoundMember member) throws IOException {
		SshHost host = member.host();
		String name = member.name();
		if (config.names(name) && !name.contains(".")
				&& SshHost.of(name, new SshHost.Known(Optional.empty(), "root"), config).user().equals(host.user())) {
			return List.of();
		}
		List<SshHop> route = new ArrayList<>();
		// An entry brings its own jump hosts, and so does the nearest of them.
		if (!config.names(host.name()) && !host.via().isEmpty()) {
			route.add(hop(host.via().getLast()));
		}
		route.add(hop(host));
		return route;
	}

	private SshHop hop(SshHost host) throws IOException {
		boolean hasEntry = config.names(host.name());
		int usual = hasEntry ? SshHost.of(host.name(), new SshHost.Known(Optional.empty(), host.user()), config).port()
				: USUAL_PORT;
		return new SshHop(host.user(), hasEntry ? host.name() : host.address(),
				Optional.of(host.port()).filter(port -> port != usual));
	}

	private SshHost host(String name, SshHost first, Map<String, String> options) throws IOException {
		Map<String, String> given = new HashMap<>(options);
		SshSource.user(address).ifPresent(user -> given.put("user", user));
		return adjust.apply(SshHost.of(name, new SshHost.Known(Optional.empty(), first.user()), config.with(given))
				.givenUpAfter(SshHost.SHORT_SILENCE));
	}

	/** The first that accepts a connection. All are dialed at once, because a login waits long for a dead address. */
	private static Optional<SshHost> answering(List<SshHost> hosts) {
		if (!hosts.getFirst().via().isEmpty()) {
			return Optional.of(hosts.getFirst());
		}
		List<CompletableFuture<Boolean>> answers = hosts.stream().map(host -> CompletableFuture
				.supplyAsync(() -> accepts(host), dial -> Thread.ofPlatform().daemon().name("dial").start(dial))
				.completeOnTimeout(false, DIALING_MILLIS, TimeUnit.MILLISECONDS)).toList();
		return IntStream.range(0, hosts.size()).filter(i -> answers.get(i).join()).mapToObj(hosts::get).findFirst();
	}

	private static boolean accepts(SshHost host) {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(host.address(), host.port()), DIALING_MILLIS);
			return true;
		} catch (IOException e) {
			return false;
		}
	}
}
