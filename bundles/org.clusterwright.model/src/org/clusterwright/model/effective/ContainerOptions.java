package org.clusterwright.model.effective;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the agents podman and docker pass to "run". */
public record ContainerOptions(AgentNeeds agent) {
	private static final Pattern OPTION = Pattern.compile(
			"(?:^|\\s)(?:-([pv])[=\\s]*+|--(publish|volume|mount|net|network|env-file|restart)[=\\s]++)(\\S++)");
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
		return values("p", "publish").filter(port -> !port.startsWith("127.") && !port.startsWith("[::1]"))
				.map(port -> port.replaceFirst(":[^:]*$", "").replaceFirst(".*:", "")).toList();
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
		return new Volume(agent.parameters().get("run_opts").map(all -> source),
				words.stream().anyMatch(word -> word.matches("(ro|readonly)(=true)?")),
				words.stream().anyMatch(word -> word.matches("[zZ]|relabel=.*")));
	}

	/** The values of an option about ports, volumes, networks, environment files or restarts, by its names. */
	public List<Effective<String>> option(String... names) {
		return values(names).map(value -> agent.parameters().get("run_opts").map(all -> value)).toList();
	}

	private Stream<String> values(String... options) {
		return OPTION.matcher(agent.parameter("run_opts").orElse("")).results()
				.filter(found -> List.of(options).contains(Objects.requireNonNullElse(found.group(1), found.group(2))))
				.map(found -> found.group(3));
	}
}
