package org.clusterwright.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.remote.local.LocalMachine;

/**
 * Where and how to log in.
 *
 * @param name       for people, and one of the names under which its key may be known
 * @param keyNames   the names under which its key is looked up in the files of known hosts; a new key is written under the first
 * @param keys       private keys, tried before those of the agent
 * @param onlyKeys   no key of the agent that is not one of {@code keys}
 * @param agent      the agent's socket
 * @param via        jump hosts, the nearest first
 * @param knownHosts files of known hosts; a new key is added to the first
 * @param newKeys    what to do with a host key that nobody knows
 * @param keepAlive  how long it may say nothing, although asked, before it counts as gone; absent where the configuration leaves that open
 * @param algorithms what the configuration says of algorithms, by its keyword
 * @param security   certificates, revoked keys, and the ways to log in
 */
public record SshHost(String name, String address, int port, String user, List<String> keyNames, List<Path> keys, boolean onlyKeys, Optional<Path> agent, List<SshHost> via, List<Path> knownHosts,
		NewKeys newKeys, Duration timeout, Optional<Duration> keepAlive, Algorithms algorithms, SshSecurity security) {
	private static final List<String> USUAL_KEYS = List.of("id_ed25519", "id_ecdsa", "id_rsa", "id_dsa");
	private static final Pattern HOP = Pattern.compile("(?:ssh://)?(?:(.+)@)?(\\[[^\\]]+]|[^:]+)(?::(\\d+))?");
	/** The old way to write a jump host. */
	private static final Pattern FORWARDER = Pattern.compile(
			"(?:(?:\\S*[/\\\\])?ssh(?:\\.exe)?|\"(?:[^\"]*[/\\\\])?ssh(?:\\.exe)?\")"
					+ "\\s+(?:-[qxTaA]+\\s+)*(?:-W\\s+\\[?%h]?:%p\\s+(\\S+)|(\\S+)\\s+-W\\s+\\[?%h]?:%p)\\s*");
	private static final int MOST_HOPS = 8;
	private static final Duration TIMEOUT = Duration.ofSeconds(10);
	/** What the user runs ends with its connection, so a network that fails over, or a hung server, gets its time. */
	private static final Duration SILENCE = Duration.ofMinutes(10);
	/** For connections on which nothing of the user's runs. */
	public static final Duration SHORT_SILENCE = Duration.ofSeconds(15);
	private static final Predicate<String> SECONDS = Pattern.compile("[1-9]\\d{0,3}").asMatchPredicate();

	/** What to do with a host key that nobody knows. */
	public enum NewKeys {
		ASK, REFUSE, ACCEPT
	}

	/** What the caller knows of a host, where the user's configuration says nothing else. */
	public record Known(Optional<String> address, String user) {
	}

	/** A host by its name in the user's configuration of OpenSSH. */
	public static SshHost of(String name, Known known, SshConfig config) throws IOException {
		try {
			return of(name, Optional.empty(), Optional.empty(), known, config, 0);
		} catch (InvalidPathException e) {
			throw new IOException("the SSH configuration for " + name + " has an invalid path: " + e.getInput(), e);
		}
	}

	private static SshHost of(String name, Optional<String> user, Optional<Integer> port, Known known, SshConfig config, int hops) throws IOException {
		if (hops > MOST_HOPS) {
			throw new IOException(name + " is reached by way of itself; see ProxyJump in the configuration of ssh");
		}
		SshConfig.Settings settings = config.of(name, hops > 0);
		String address = settings.first("hostname").map(h -> settings.address()).or(known::address).orElseGet(settings::address);
		int number = port.or(() -> settings.first("port").flatMap(SshHost::port)).orElse(22);
		String login = user.or(() -> settings.first("user")).orElse(known.user());
		LinkedHashSet<String> names = new LinkedHashSet<>(settings.first("hostkeyalias").map(List::of).orElse(List.of(address, name)));
		NewKeys newKeys = settings.is("stricthostkeychecking", "yes") ? NewKeys.REFUSE
				: settings.is("stricthostkeychecking", "accept-new") || settings.is("stricthostkeychecking", "no")
						|| settings.is("stricthostkeychecking", "off") ? NewKeys.ACCEPT : NewKeys.ASK;
		FileNames files = new FileNames(config.home(), address, name, number, login);
		List<Path> keys = settings.all("identityfile").isEmpty() ? USUAL_KEYS.stream().map(k -> config.home().resolve(".ssh").resolve(k)).toList()
				: settings.all("identityfile").stream().filter(k -> !k.equals("none")).map(files::path).toList();
		List<Path> hosts = settings.all("userknownhostsfile").isEmpty() ? List.of(config.home().resolve(".ssh/known_hosts"), config.home().resolve(".ssh/known_hosts2"))
				: settings.all("userknownhostsfile").stream().map(files::path).toList();
		Optional<Path> agent = settings.is("identityagent", "none") ? Optional.empty()
				: settings.first("identityagent").filter(a -> !a.equals("SSH_AUTH_SOCK")).map(files::path).or(config::agent);
		Duration timeout = settings.first("connecttimeout").filter(SECONDS).map(t -> Duration.ofSeconds(Long.parseLong(t))).orElse(TIMEOUT);
		// For ssh, a host with a HostName has no other name. A node of a design has its name and its address.
		boolean isRenamed = settings.first("hostname").isPresent() && (hops > 0 || !config.hasGivenAddress());
		List<String> hostNames = isRenamed ? List.of(address) : Stream.of(name, address).distinct().toList();
		return new SshHost(name, address, number, login, List.copyOf(names), keys.stream().filter(Files::exists).toList(), settings.is("identitiesonly", "yes"), agent, via(settings, known, config, hops),
				Stream.concat(hosts.stream(), settings.all("globalknownhostsfile").isEmpty() ? config.commonHosts().stream() : settings.all("globalknownhostsfile").stream().map(files::path)).toList(), newKeys, timeout, keepAlive(settings), Algorithms.of(settings),
				SshSecurity.of(settings, hostNames, files::path));
	}

	private static Optional<Duration> keepAlive(SshConfig.Settings settings) {
		long times = settings.first("serveralivecountmax").filter(SECONDS).map(Long::valueOf).orElse(3L);
		return settings.first("serveraliveinterval").filter(SECONDS).map(i -> Duration.ofSeconds(Long.parseLong(i) * times));
	}

	/** How long it may say nothing, although asked, before it counts as gone. */
	public Duration silence() {
		return keepAlive.orElse(SILENCE);
	}

	/** The same host, given up after another silence where the user's configuration leaves that open. */
	public SshHost givenUpAfter(Duration silence) {
		return new SshHost(name, address, port, user, keyNames, keys, onlyKeys, agent, via, knownHosts, newKeys, timeout, keepAlive.or(() -> Optional.of(silence)), algorithms, security);
	}

	private static List<SshHost> via(SshConfig.Settings settings, Known known, SshConfig config, int hops) throws IOException {
		Optional<String> command = settings.first("proxycommand").filter(c -> !c.equalsIgnoreCase("none"));
		Optional<String> jump = settings.first("proxyjump");
		if (jump.isEmpty() && command.isPresent()) {
			Matcher forwarder = FORWARDER.matcher(command.get());
			if (!forwarder.matches()) {
				throw new IOException("the SSH configuration for " + settings.host() + " uses ProxyCommand, which is not supported; use ProxyJump instead");
			}
			jump = Optional.of(forwarder.group(1) == null ? forwarder.group(2) : forwarder.group(1));
		}
		List<SshHost> via = new ArrayList<>();
		for (String hop : jump.filter(j -> !j.equalsIgnoreCase("none")).map(j -> j.split(",")).orElse(new String[0])) {
			Matcher parts = HOP.matcher(hop.strip());
			if (!parts.matches()) {
				throw new IOException("ProxyJump " + hop + " of " + settings.host() + " is not user@host:port");
			}
			SshHost host = of(parts.group(2).replaceAll("[\\[\\]]", ""), Optional.ofNullable(parts.group(1)), Optional.ofNullable(parts.group(3)).flatMap(SshHost::port),
					new Known(Optional.empty(), System.getProperty("user.name")), config, hops + 1);
			if (via.isEmpty()) {
				via.addAll(host.via());
			}
			via.add(host);
		}
		return via;
	}

	private static Optional<Integer> port(String written) {
		return Optional.of(written).filter(p -> p.matches("\\d{1,5}")).map(Integer::valueOf).filter(p -> p > 0 && p < 65_536);
	}

	/** The names of files in the configuration, with what ssh_config(5) lets them contain. */
	private record FileNames(Path home, String address, String name, int port, String user) {
		Path path(String written) {
			String path = written.replace("%%", "\0").replace("%d", home.toString()).replace("%h", address).replace("%n", name).replace("%p", String.valueOf(port)).replace("%r", user)
					.replace("%u", System.getProperty("user.name")).replace('\0', '%');
			path = LocalMachine.of(home).ssh().fileName(path);
			return path.startsWith("~/") ? home.resolve(path.substring(2)) : home.resolve(path);
		}
	}

	/** The same host with the algorithms of EL6 allowed, for itself and on the way there. */
	public SshHost withEl6() {
		return new SshHost(name, address, port, user, keyNames, keys, onlyKeys, agent, via.stream().map(SshHost::withEl6).toList(), knownHosts, newKeys, timeout, keepAlive, algorithms.withEl6(), security);
	}

	/** The same host at another of its addresses. */
	public SshHost at(String other) {
		return new SshHost(name, other, port, user, Stream.concat(Stream.of(other), keyNames.stream()).distinct().toList(), keys, onlyKeys, agent, via, knownHosts, newKeys, timeout, keepAlive, algorithms,
				security.at(other));
	}

	/** The same host after its address has changed. Only the key that it has shown before counts, and is noted for the new address. */
	public SshHost movedTo(String other, HostKey key) {
		return new SshHost(name, other, port, user, List.of(security.alias().orElse(other)), keys, onlyKeys, agent, via, knownHosts, newKeys, timeout,
				keepAlive, algorithms, security.movedFrom(firstAddress(), key));
	}

	/** Whose password it wants, as {@code user@address:port}. That stays the same when it is {@link #movedTo moved}. */
	public String account() {
		return user + "@" + firstAddress() + ":" + port;
	}

	private String firstAddress() {
		return security.former().map(SshSecurity.Former::address).orElse(address);
	}

	/** The same host, reached through another one. */
	public SshHost behind(SshHost jump) {
		return with(keys, Stream.concat(jump.via.stream(), Stream.of(jump)).toList());
	}

	/** The same host with the keys and, unless it has its own, the jump hosts of one that stands beside it. */
	public SshHost beside(SshHost other) {
		return with(Stream.concat(other.keys.stream(), keys.stream()).distinct().toList(),
				via.isEmpty() ? other.via : via);
	}

	private SshHost with(List<Path> otherKeys, List<SshHost> otherVia) {
		return new SshHost(name, address, port, user, keyNames, otherKeys, onlyKeys, agent, otherVia, knownHosts,
				newKeys, timeout, keepAlive, algorithms, security);
	}

	/** The same host under another name for people. Its key may be known under that name too. */
	public SshHost named(String other) {
		return new SshHost(other, address, port, user, Stream.concat(keyNames.stream(), Stream.of(other)).distinct().toList(),
				keys, onlyKeys, agent, via, knownHosts, newKeys, timeout, keepAlive, algorithms, security);
	}

	/** The same host for another of its users. */
	public SshHost as(String other) {
		return new SshHost(name, address, port, other, keyNames, keys, onlyKeys, agent, via, knownHosts, newKeys, timeout, keepAlive, algorithms, security);
	}

	/** Its names in files of known hosts, as OpenSSH writes them. */
	List<String> knownNames() {
		return keyNames.stream().map(n -> port == 22 || security.alias().equals(Optional.of(n)) ? n : "[" + n + "]:" + port).toList();
	}

	/** One of its names, with and without the port. */
	List<String> knownNames(String plain) {
		return port == 22 ? List.of(plain) : List.of("[" + plain + "]:" + port, plain);
	}

	/** The jump host next to this one, reached by way of those before it. */
	SshHost lastHop() {
		SshHost last = via.get(via.size() - 1);
		return new SshHost(last.name, last.address, last.port, last.user, last.keyNames, last.keys, last.onlyKeys, last.agent, via.subList(0, via.size() - 1), last.knownHosts, last.newKeys, last.timeout,
				last.keepAlive, last.algorithms, last.security);
	}

	/** As people write it. */
	@Override
	public String toString() {
		return user + "@" + name + (name.equals(address) ? "" : " (" + address + ")") + (port == 22 ? "" : ":" + port);
	}
}
