package org.clusterwright.core.imports;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
	private static final int MOST_BYTES = 1 << 16;
	private static final Pattern LAST_PORT = Pattern.compile(" (\\d{1,5})\\s*\\z");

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
	 * @param link      to the first host
	 */
	List<SshHost> routes(ReadMachine.Listed member, List<String> addresses, HostLink link) throws IOException {
		List<String> names = Stream.concat(Stream.of(member.name(), ReadMachine.shortName(member.name())),
				Stream.concat(member.addresses().stream(), addresses.stream())).distinct().toList();
		SshHost first = host();
		for (String name : names) {
			if (config.names(name)) {
				return List.of(host(name, first, Map.of()));
			}
		}
		boolean hasPort = config.sets("port", member.name());
		int inside = hasPort ? host(member.name(), first, Map.of()).port() : listeningPort(first, link);
		List<SshHost> direct = new ArrayList<>();
		for (String at : Stream.concat(Stream.of(member.name()), addresses.stream()).distinct().toList()) {
			for (int port : Stream.of(inside, hasPort ? inside : first.port()).distinct().toList()) {
				direct.add(unlisted(member, at, port, first));
			}
		}
		List<SshHost> routes = new ArrayList<>(answering(direct).stream().toList());
		for (String at : addresses) {
			routes.add(unlisted(member, at, inside, first).behind(first));
		}
		return routes;
	}

	/** The port that the user has named may only be forwarded to the one that sshd has. */
	private static int listeningPort(SshHost first, HostLink link) throws IOException {
		if (first.port() == USUAL_PORT) {
			return USUAL_PORT;
		}
		try (InputStream in = link.connection().read("exec sh -c 'echo \"$SSH_CONNECTION\"'")) {
			Matcher port = LAST_PORT.matcher(new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
			return port.find() ? Integer.parseInt(port.group(1)) : first.port();
		}
	}

	private SshHost unlisted(ReadMachine.Listed member, String at, int port, SshHost first) throws IOException {
		return host(member.name(), first, Map.of("hostname", at, "port", String.valueOf(port))).beside(first);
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
