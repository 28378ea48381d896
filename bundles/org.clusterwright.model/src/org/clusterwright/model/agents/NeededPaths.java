package org.clusterwright.model.agents;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.agents.NeededPath.Provider;
import org.clusterwright.model.agents.NeededPath.Use;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.repository.VendorRepository;

/** Gathers the paths that resources need, from their parameters and the design's files, and says who provides each. */
public final class NeededPaths {
	/** No pattern or variable, and nothing that exists only while the node runs. */
	private static final Pattern PLAIN = Pattern.compile("(?!/(dev|proc|sys|run|var/run|tmp)(/|$))/[\\w./+@-]++");
	/** Debian's package ssl-cert makes the "snakeoil" pair on each node. */
	private static final Pattern OF_THE_SYSTEM = Pattern.compile("(/usr)?/(s?bin|lib|lib64|libexec|share)(/.*)?"
			+ "|/(etc|var|srv|opt|home|root|var/log|var/lib|var/www|var/www/html)"
			+ "|/etc/(localtime|timezone|hosts|passwd|group|resolv\\.conf|ssl/certs)"
			+ "|/etc/.*(snakeoil.*|/ca-certificates\\.crt|/ca-bundle\\.crt)");

	private final EffectiveCluster cluster;
	private final NavigableSet<String> mountPoints = new TreeSet<>();
	private final Map<String, NavigableSet<String>> filesOfNode = new HashMap<>();
	private final Map<List<String>, NeededPath> found = new LinkedHashMap<>();

	private NeededPaths(EffectiveCluster cluster, Optional<ResourceGraph> graph) {
		this.cluster = cluster;
		cluster.volumes().all().forEach(volume -> volume.mount().ifPresent(at -> addMount(at.point().value())));
		NetworkMount.all(cluster).forEach(mount -> addMount(mount.point().value()));
		if (graph.isPresent()) {
			for (CibResource resource : graph.get().resources()) {
				resource.needs().filled("makes").forEach(this::addMount);
				resource.parameter("link").ifPresent(this::addMount);
			}
			HostedResource.all(cluster, graph.get()).forEach(this::add);
		}
	}

	/** @param graph the cluster's finished CIB, if it has one */
	public static NeededPaths of(EffectiveCluster cluster, Optional<ResourceGraph> graph) {
		return cluster.theme(NeededPaths.class, () -> new NeededPaths(cluster, graph));
	}

	public Collection<NeededPath> all() {
		return Collections.unmodifiableCollection(found.values());
	}

	public List<NeededPath> ofUser() {
		return all().stream().filter(path -> path.provider() == Provider.USER).toList();
	}

	/** The innermost of the design's mounts that holds a path. */
	public Optional<String> mountOf(String path) {
		for (String above = path; above.contains("/"); above = above.substring(0, above.lastIndexOf('/'))) {
			if (mountPoints.contains(above)) {
				return Optional.of(above);
			}
		}
		return Optional.empty();
	}

	private void addMount(String path) {
		mountPoints.add(plain(path));
	}

	private static String plain(String path) {
		return path.replaceAll("/+", "/").replaceFirst("/$", "");
	}

	private void add(HostedResource resource) {
		AgentNeeds needs = resource.needs();
		if (resource.service().isVm() || needs.has("is", "address", "mount", "drbd", "locking")) {
			return;
		}
		add(resource, Use.PROGRAM, ParameterKind.PROGRAM.of(needs).values());
		add(resource, Use.CONFIGURATION, ParameterKind.CONFIGURATION.of(needs).values());
		add(resource, Use.FILE, needs.values("reads"));
		ServerFiles files = new ServerFiles(cluster, needs);
		add(resource, Use.FILE, files.values(resource.facts("reads-key")));
		// Whatever the server's syntax, a file in these places is a certificate or a key.
		add(resource, Use.FILE, files.paths().stream()
				.filter(path -> path.value().matches("/etc/(ssl|letsencrypt)/.*\\.(pem|crt|cer|key)")).toList());
		add(resource, Use.CONFIGURATION, files.values(resource.facts("include-key")));
		add(resource, Use.DIRECTORY, files.values(resource.facts("content-key")));
		if (!needs.agent().startsWith("ocf:")) {
			add(resource, Use.PROGRAM, files.values(List.of("ExecStart", "ExecStartPre")));
			add(resource, Use.CONFIGURATION, files.values(List.of("EnvironmentFile")));
			if (files.values(List.of("StateDirectory")).isEmpty()) {
				add(resource, Use.DIRECTORY, files.values(List.of("WorkingDirectory")));
			}
		}
		ContainerOptions.of(needs).ifPresent(container -> addContainer(resource, container));
	}

	private void addContainer(HostedResource resource, ContainerOptions container) {
		add(resource, Use.FILE, container.option("env-file"));
		List<String> made = List.of(resource.primitive().parameter("mount_points").orElse("").split(","));
		for (ContainerOptions.Volume volume : container.volumes()) {
			// Docker makes a directory for what is missing. A name with a dot may be that of a file.
			String source = volume.source().value();
			boolean isFile = !source.matches(".*/[^./]+(\\.d)?/?");
			if (!made.contains(source) && (isFile || resource.needs().type().equals("podman"))) {
				add(resource, isFile ? Use.CONFIGURATION : Use.DIRECTORY, List.of(volume.source()));
			}
		}
	}

	private void add(HostedResource resource, Use use, Collection<Effective<String>> values) {
		for (Effective<String> value : values) {
			Effective<String> word = value.map(text -> plain(text.replace("'", "").strip().split("\\s", 2)[0]));
			boolean isRelative = !word.value().startsWith("/") && word.origin().element() instanceof Raw
					&& (use == Use.FILE || use == Use.CONFIGURATION);
			Effective<String> path = isRelative ? word.map(String.join("", resource.facts("base"))::concat) : word;
			if (PLAIN.matcher(path.value()).matches() && (path.isSet() || use == Use.FILE)) {
				List<EffectiveNode> lacking = resource.nodes().stream().filter(node -> !has(node, path.value())
						&& (!(path.origin().element().eContainer() instanceof Node only) || only == node.design()))
						.toList();
				Provider provider = lacking.isEmpty() ? Provider.DESIGN : provider(resource, use, path);
				found.merge(List.of(resource.id(), path.value()),
						new NeededPath(resource, path, use, provider, lacking), NeededPaths::joined);
			}
		}
	}

	/** The files of several nodes may name the same path. */
	private static NeededPath joined(NeededPath first, NeededPath second) {
		return first.lacking().isEmpty() ? second
				: new NeededPath(first.resource(), first.path(), first.use(), first.provider(),
						Stream.concat(first.lacking().stream(), second.lacking().stream()).distinct().toList());
	}

	/** Whether the design gives a node this file, or one in this directory. */
	public boolean has(EffectiveNode node, String path) {
		NavigableSet<String> files = filesOfNode.computeIfAbsent(node.name().value(),
				_ -> new TreeSet<>(WholeTexts.of(cluster, Optional.of(node.design())).keySet()));
		return files.contains(path) || Objects.toString(files.ceiling(path + "/"), "").startsWith(path + "/");
	}

	private Provider provider(HostedResource resource, Use use, Effective<String> at) {
		String path = at.value();
		if (mountOf(path).isPresent()) {
			return Provider.MOUNT;
		} else if (use == Use.CONFIGURATION && resource.needs().dataDirectories().stream()
				.anyMatch(data -> AgentNeeds.isWithin(path, data.value()))) {
			return Provider.DESIGN;
		}
		boolean mayBePackaged = use != Use.FILE
				&& (isPackaged(cluster, resource, path) || isOfNamedPackage(resource, at));
		return mayBePackaged || OF_THE_SYSTEM.matcher(path).matches() ? Provider.PACKAGE : Provider.USER;
	}

	/** A service's packages are taken to have its agent's programs, and the directories that are named like them. */
	private boolean isOfNamedPackage(HostedResource resource, Effective<String> path) {
		if (path.value().matches("/(usr/local|home|root|srv)/.*")) {
			return false;
		} else if (ParameterKind.PROGRAM.of(resource.needs()).values().stream()
				.anyMatch(program -> program.origin().equals(path.origin()))) {
			return namesPackages(cluster, resource.service());
		}
		return resource.service().setup("packages").stream()
				.anyMatch(name -> path.value().contains("/" + name.value().split("-", 2)[0]));
	}

	/** Whether the design installs packages for a service whose contents are not known. */
	public static boolean namesPackages(EffectiveCluster cluster, EffectiveService service) {
		return !service.setup("packages").isEmpty()
				|| VendorRepository.all(cluster).stream().anyMatch(repository -> !repository.packages().isEmpty());
	}

	static boolean isPackaged(EffectiveCluster cluster, HostedResource resource, String path) {
		return isListed(resource, HostedResource.family(cluster) + "-path", path) || isListed(resource, "path", path)
				|| resource.facts("config").stream().anyMatch(fact -> fact.endsWith(":" + path));
	}

	private static boolean isListed(HostedResource resource, String key, String path) {
		return resource.facts(key).stream().anyMatch(known -> AgentNeeds.isWithin(path, known));
	}
}
