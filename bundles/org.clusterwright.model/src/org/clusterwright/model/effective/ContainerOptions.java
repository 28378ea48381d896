package org.clusterwright.model.effective;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the agents podman and docker pass to "run". */
public record ContainerOptions(AgentNeeds agent) {
	private static final Pattern OPTION = Pattern.compile(
			"(?:^|\\s)(?:-([pv])[=\\s]*+|--(publish|volume|mount|net|network|env-file|restart)[=\\s]++)(\\S++)");
	/** The option -P may be joined with others that take no value. */
	private static final Pattern PUBLISH_ALL = Pattern.compile(
			"(?:^|\\s)(?:-([dit]*+)P([dit]*+)|--publish-all(?:=true)?)(?=\\s|$)");
	private static final Pattern SOURCE = Pattern.compile("(?:^|,)(?:src|source)=([^,]++)");

	/**
	 * @param source a directory or file of the node, or the name of one of the engine's volumes
	 * @param isRelabeled whether the engine gives it an SELinux label
	 */
	public record Volume(Effective<String> source, boolean isReadOnly, boolean isRelabeled) {
	}

	public static Optional<ContainerOptions> of(AgentNeeds agent) {
		return Optional.of(agent).filter(one -> one.agent().equals("ocf:heartbeat:podman")
				|| one.agent().equals("ocf:heartbeat:docker")).map(ContainerOptions::new);
	}

	/** The node's ports, which the engine opens itself. Those on the loopback address are left out. */
	public List<String> publishedPorts() {
		return published().map(port -> port.replaceFirst(":[^:]*$", "").replaceFirst(".*:", "")).toList();
	}

	/** Whether the engine forwards any port of the node, also one that it chooses itself for the image's ports. */
	public boolean publishes() {
		return !usesHostNetwork() && (published().findAny().isPresent()
				|| PUBLISH_ALL.matcher(agent.parameter("run_opts").orElse("")).find());
	}

	/** The container's ports to which the node's ports lead, for "tcp" or "udp". */
	public List<String> innerPorts(String protocol) {
		return published().map(port -> port.replaceAll(".*:|[\"']", "").split("/"))
				.filter(port -> protocol.equals(port.length > 1 ? port[1] : "tcp")).map(port -> port[0]).toList();
	}

	private Stream<String> published() {
		return values("p", "publish").filter(port -> !port.startsWith("127.") && !port.startsWith("[::1]"));
	}

	/** The same options for a container that has the node's network, and so publishes nothing. */
	public static String withHostNetwork(String options) {
		String rest = OPTION.matcher(options).replaceAll(found -> List.of("p", "publish", "net", "network")
				.contains(name(found)) ? "" : Matcher.quoteReplacement(found.group()));
		return ("--network host " + PUBLISH_ALL.matcher(rest).replaceAll(ContainerOptions::joinedOptions).strip())
				.strip();
	}

	private static String joinedOptions(MatchResult publishAll) {
		String letters = publishAll.group(1) == null ? "" : publishAll.group(1) + publishAll.group(2);
		return letters.isEmpty() ? "" : " -" + letters;
	}

	private static String name(MatchResult option) {
		return Objects.requireNonNullElse(option.group(1), option.group(2));
	}

	public boolean usesHostNetwork() {
		return values("net", "network").anyMatch("host"::equals);
	}

	public List<Volume> volumes() {
		return Stream.concat(values("v", "volume").filter(text -> text.contains(":"))
				.map(text -> volume(text.split(":", 2)[0], text)), values("mount")
						.flatMap(text -> SOURCE.matcher(text).results().map(found -> volume(found.group(1), text))))
				.toList();
	}

	private Volume volume(String source, String text) {
		List<String> words = List.of(text.split("[:,]"));
		return new Volume(agent.parameters().get("run_opts").map(_ -> source),
				words.stream().anyMatch(word -> word.matches("(ro|readonly)(=true)?")),
				words.stream().anyMatch(word -> word.matches("[zZ]|relabel=.*")));
	}

	/** The values of an option about ports, volumes, networks, environment files or restarts, by its names. */
	public List<Effective<String>> option(String... names) {
		return values(names).map(value -> agent.parameters().get("run_opts").map(_ -> value)).toList();
	}

	private Stream<String> values(String... options) {
		return OPTION.matcher(agent.parameter("run_opts").orElse("")).results()
				.filter(found -> List.of(options).contains(name(found)))
				.map(found -> found.group(3));
	}
}
