package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.RetiredWords;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Cidr;

/** The agent and the parameters of each resource in a service. */
final class Primitives {
	private static final Pattern AGENT = Pattern.compile("ocf:[\\w.-]+:[\\w.-]+|(?:systemd|lsb|service):[\\w.@:/\\\\-]+");
	private static final Set<String> STORAGE_DAEMONS = Set.of("drbd", "clvmd", "lvmlockd", "dlm", "gfs2");
	private static final Set<String> NAMED_BY_THEMSELVES = Set.of("script", "systemd", "agent");

	private final CibDraft cib;
	private final EffectiveCluster cluster;

	Primitives(CibDraft cib) {
		this.cib = cib;
		cluster = cib.cluster;
	}

	static Optional<String> text(EffectiveResource resource, String key) {
		return resource.parameter(key).map(p -> p.value().value());
	}

	/** The parameters that the design gives a resource, under the agent's names. */
	static NameValues written(EffectiveCluster cluster, EffectiveResource defined) {
		Map<String, String> names = OcfAgents.type(cluster, defined.type()).map(ResourceType::nativeNames).orElse(Map.of());
		NameValues values = new NameValues(defined.name().origin());
		for (Parameter parameter : defined.parameters()) {
			if (parameter.isOption()) {
				String key = RetiredWords.keyOf(parameter.key());
				if (defined.type().equals("agent") || cluster.catalog().retired("resource." + defined.type(), key).isEmpty()) {
					values.put(names.getOrDefault(key, parameter.key()), parameter);
				}
			} else if (names.containsKey(parameter.key()) && !(parameter.value().origin() instanceof Origin.Default)) {
				values.put(names.get(parameter.key()), parameter);
			}
		}
		return values;
	}

	/** Whether it runs on every node anyway: as a storage clone or, for libvirt, from boot. */
	boolean isInfrastructure(EffectiveResource resource) {
		EffectiveResource defined = cluster.services().definition(resource);
		Optional<String> unit = Optional.of(defined).filter(d -> d.type().equals("systemd")).map(d -> text(d, "unit").orElse(d.name().value()).replaceFirst("\\.service$", ""));
		return resource.type().equals("drbd") || resource.type().equals("clusterfs") || unit.filter(STORAGE_DAEMONS::contains).isPresent() || initScript(defined)
				.filter(s -> STORAGE_DAEMONS.contains(s) || s.equals("libvirtd") && !cluster.guests().all().isEmpty()).isPresent();
	}

	/** Absent for what needs no resource of its own. */
	Optional<Effective<String>> agent(EffectiveResource resource) {
		EffectiveResource defined = cluster.services().definition(resource);
		return isInfrastructure(resource) ? Optional.empty() : switch (defined.type()) {
			case "agent" -> defined.parameter("type").map(Parameter::value);
			case "systemd" -> Optional.of(defined.parameter("unit").map(Parameter::value).orElse(defined.name()).map(u -> "systemd:" + program(u).script()));
			case "script" -> defined.parameter("file").map(f -> f.value().map(path -> initScript(defined).map(s -> script(s, f.value().isSet())).orElse("lsb:" + path)));
			default -> OcfAgents.type(cluster, defined.type()).flatMap(ResourceType::agent).map(a -> Effective.derived(a, resource.design(), "the agent for " + defined.type()));
		};
	}

	/** A daemon of the distribution is a unit by now, even if the design spells out the path of its init script. */
	private String script(String name, boolean hasPath) {
		return hasPath && isUnknown(name) ? "lsb:" + name : "systemd:" + program(name).script();
	}

	private boolean isUnknown(String name) {
		return program(name).equals(ServiceProgram.unknown(name));
	}

	private ServiceProgram program(String name) {
		return cluster.catalog().resourceAgents().program(name);
	}

	private Optional<String> initScript(EffectiveResource defined) {
		return text(defined, "file").filter(f -> defined.type().equals("script") && cluster.stack().programs().scripts().stream().anyMatch(f::startsWith))
				.map(f -> f.substring(f.lastIndexOf('/') + 1));
	}

	/** Returns the primitive's id. */
	String write(ConfigElement group, EffectiveService service, EffectiveResource resource, Policy policy, NameValues meta) {
		EffectiveResource defined = cluster.services().definition(resource);
		Effective<String> agent = agent(resource).orElseThrow();
		if (!AGENT.matcher(agent.value()).matches()) {
			cib.report(Code.CIB_IMPOSSIBLE, agent.origin(), "'" + agent.value() + "' is not an agent such as ocf:heartbeat:Dummy, systemd:NAME or lsb:NAME");
		} else if (agent.value().startsWith("lsb:/")) {
			cib.report(Code.NEAREST_EQUIVALENT, agent.origin(), "This script runs as an LSB resource, so its 'status' must exit with 3 when it is stopped. A systemd unit is safer");
		} else if (defined.type().equals("script") && agent.value().startsWith("systemd:") && initScript(defined).filter(this::isUnknown).isPresent()) {
			cib.report(Code.NEAREST_EQUIVALENT, resource.name().origin(), "This runs as " + agent.value() + "; install that unit on every node, or set 'file' to keep an init script");
		}
		ResourceType type = OcfAgents.type(cluster, defined.type()).orElseThrow();
		Origin origin = Origin.derived(resource.design(), "a resource of the service");
		NameValues parameters = derived(service, resource, origin);
		type.defaults().forEach((name, value) -> parameters.put(name, Effective.byDefault(value, resource.design(), "its path on " + cluster.stack().programs().system())));
		parameters.putAll(written(cluster, defined));
		if (defined.type().equals("apache")) {
			apacheConfiguration(defined).ifPresent(file -> parameters.put("configfile", file));
		}
		List<Parameter> times = Stream.concat(resource.parameters().stream(), defined.parameters().stream()).toList();
		Effective<String> id = times.stream().filter(p -> !p.isOption() && p.key().equals("id")).findFirst().map(p -> cib.id(p.value()))
				.orElseGet(() -> cib.id(name(resource), origin));
		// These agents advise 10 s, but run targetcli up to three times for each initiator, under one lock for all targets.
		ResourceType.Timing timing = defined.type().startsWith("iSCSI") ? new ResourceType.Timing("60s", "60s", "10s", "20s") : type.timing();
		List<Operation> operations = new ArrayList<>(Operation.usual(resource.design(), timing, times, policy.onFailure()));
		ReplicatedPostgres.of(cluster, resource).ifPresent(postgres -> {
			parameters.put("node_list", postgres.nodeList());
			operations.addAll(postgres.operations(operations.getLast()));
		});
		if (ServiceLayout.isPromotable(service) && ReplicatedPostgres.of(cluster, resource).isEmpty()) {
			operations.addAll(ServiceLayout.promotion(operations));
		}
		ConfigElement primitive = cib.primitive(group, id, agent, parameters);
		AddressLinkCheck link = new AddressLinkCheck(cib, primitive);
		cib.meta(primitive, link.withRetry(meta, policy));
		cib.operations(primitive, operations);
		link.turnOff();
		return id.value();
	}

	private String name(EffectiveResource resource) {
		String name = resource.name().value();
		if (resource.type().equals("ip")) {
			return "ip-" + name.replaceFirst("/.*", "");
		}
		return (NAMED_BY_THEMSELVES.contains(resource.type()) || name.endsWith(resource.type())) && cib.isFree(name) ? name : name + "-" + resource.type();
	}

	/** What the agent needs and the design may leave out. */
	private NameValues derived(EffectiveService service, EffectiveResource resource, Origin origin) {
		EffectiveResource defined = cluster.services().definition(resource);
		NameValues values = new NameValues(origin);
		switch (defined.type()) {
			case "ip" -> address(defined, values);
			case "fs" -> values.put("device", "").put("directory", "").put("fstype", text(defined, "device").flatMap(cluster.volumes()::at).flatMap(EffectiveVolume::fileSystem)
					.orElse(Effective.byDefault("ext4", resource.design(), "the agent needs a type")));
			case "netfs" -> values.put("device", share(defined)).put("directory", "").put("fstype", "nfs");
			case "lvm" -> values.put("vgname", "").put("vg_access_mode", group(defined).filter(g -> g.clustered().value()).isPresent() ? "lvmlockd" : "system_id");
			case "nfsclient" -> export(service, resource, values);
			case "nfsserver" -> serverScope(service, resource).ifPresent(s -> values.put("nfs_server_scope", s));
			default -> {
				// takes only what is written
			}
		}
		return values;
	}

	/**
	 * An NFSv4.1 client reclaims its locks only from a server with the same scope, which is the host name unless it is
	 * set. The floating address is the same on all nodes and belongs to no other server. It must pass as a host name.
	 */
	private static Optional<Effective<String>> serverScope(EffectiveService service, EffectiveResource server) {
		return service.addresses().stream().findFirst().map(address -> Effective.derived(
				"nfs-" + address.value().replaceAll("[.:]", "-").replaceFirst("-$", "-0"), server.design(),
				"the service's first address, so that clients keep their locks", address.origin()));
	}

	Optional<EffectiveVolumeGroup> group(EffectiveResource lvm) {
		return text(lvm, "vg-name").flatMap(name -> cluster.volumes().groups().stream().filter(g -> g.name().value().equals(name)).findFirst());
	}

	/** The network that a floating address is on, with its subnet. */
	Optional<Map.Entry<EffectiveNetwork, Effective<Cidr>>> network(EffectiveResource ip) {
		return AddressOwners.address(ip.name().value().replaceFirst("/.*", "")).flatMap(address -> cluster.networks().all().stream()
				.flatMap(n -> cluster.subnets().containing(n, address).map(s -> Map.entry(n, s)).stream()).findFirst());
	}

	private void address(EffectiveResource ip, NameValues values) {
		String[] parts = ip.name().value().split("/", 2);
		values.put("ip", ip.name().map(n -> parts[0]));
		if (parts.length > 1) {
			values.put("cidr_netmask", ip.name().map(n -> parts[1]));
		} else {
			network(ip).map(Map.Entry::getValue).ifPresent(
					s -> values.put("cidr_netmask", Effective.derived(String.valueOf(s.value().prefix()), ip.design(), "the prefix of its network", s.origin())));
		}
	}

	private static String share(EffectiveResource netfs) {
		String host = text(netfs, "host").orElse("");
		String export = text(netfs, "export").orElse("");
		if (text(netfs, "fstype").filter("cifs"::equals).isPresent()) {
			return "//" + host + "/" + export.replaceFirst("^/", "");
		}
		return (host.contains(":") ? "[" + host + "]" : host) + ":" + export;
	}

	/** A client inherits directory and fsid from the resources around it. File handles survive a failover only if the fsid is the same on every node. */
	private void export(EffectiveService service, EffectiveResource client, NameValues values) {
		List<EffectiveResource> outwards = service.all().stream().filter(r -> r.tree().anyMatch(c -> c == client)).map(cluster.services()::definition).toList().reversed();
		Function<EffectiveResource, Optional<Effective<String>>> path = r -> r.parameter("path").or(() -> r.parameter("mountpoint")).map(Parameter::value);
		outwards.stream().flatMap(r -> path.apply(r).stream()).findFirst().ifPresentOrElse(directory -> values.put("directory", directory).put("fsid", outwards.stream()
				.takeWhile(r -> path.apply(r).map(p -> p.value().equals(directory.value())).orElse(true)).flatMap(r -> r.parameter("fsid").stream()).map(Parameter::value).findFirst()
				.orElse(Effective.derived(String.valueOf(1 + (directory.value().hashCode() >>> 2)), client.design(), "a hash of the directory", directory.origin()))),
				() -> cib.report(Code.CIB_IMPOSSIBLE, client.name().origin(), "This export needs a path"));
	}

	/** The agent takes one absolute path. */
	private static Optional<Effective<String>> apacheConfiguration(EffectiveResource apache) {
		Optional<String> root = text(apache, "server-root");
		return text(apache, "config-file").or(() -> root.map(r -> "conf/httpd.conf")).filter(f -> !f.startsWith("/"))
				.map(f -> Effective.derived(root.orElse("/etc/httpd") + "/" + f, apache.design(), "server-root and config-file"));
	}
}
