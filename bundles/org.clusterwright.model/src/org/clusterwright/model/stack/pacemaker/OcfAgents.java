package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.text.DataLines;

/** The resource types and the daemons that they run, from the data files beside this class. */
public final class OcfAgents implements ResourceAgents {
	private static final Map<StackName, OcfAgents> LOADED = new HashMap<>();
	/** Siblings of these types start in this order and before all others, as on EL6, so that a design keeps its meaning. */
	private static final Map<String, List<String>> ORDER = Map.of(
			"service", List.of("drbd", "lvm", "fs", "clusterfs", "netfs", "nfsserver", "nfsexport", "nfsclient", "exportfs", "ip", "smb", "script"),
			"fs", List.of("fs", "clusterfs", "nfsexport"), "clusterfs", List.of("fs", "clusterfs", "nfsexport"), "nfsserver", List.of("nfsclient", "exportfs", "ip"));
	private static final Set<String> SINGLE = Set.of("fs", "ip", "lvm", "drbd", "nfsserver");
	private static final Map<String, List<String>> UNIQUE = Map.of("fs", List.of("device", "mountpoint"), "clusterfs", List.of("device", "mountpoint"),
			"netfs", List.of("mountpoint"), "script", List.of("file"), "drbd", List.of("resource"));
	private static final Set<String> PATHS = Set.of("mountpoint", "file", "directory", "nfs-shared-infodir", "pgdata", "datadir");
	/** The agent splits them at spaces, and exportfs takes the rest as more exports. */
	private static final ValueType EXPORT_OPTIONS = new ValueType.Form("\\S*", "a list of options without spaces");
	/** The agents require these, but the design can derive them. */
	private static final Set<String> DERIVED = Set.of("resource", "file", "device");
	private static final Map<String, String> MEANINGS = meanings();
	private static final SettingSpec ID = SettingSpec.of("id", ValueType.TEXT, "Its ID in the CIB; by default its name and type", "Clusterwright");
	private static final SettingSpec IN_PLACE = SettingSpec.of(INLINE, ValueType.FLAG, "Defined where the service starts it", "Clusterwright").orElse("no");

	/** A design uses few of them, so each is made on demand. */
	private final Map<String, Supplier<ResourceType>> makers = new LinkedHashMap<>();
	private final Map<String, ResourceType> types = new ConcurrentHashMap<>();
	private final Map<String, ServiceProgram> programs = new LinkedHashMap<>();
	private final StackName stack;

	private OcfAgents(StackName stack) {
		this.stack = stack;
		Distribution distribution = Distribution.of(stack);
		for (String line : DataLines.of(OcfAgents.class, "service-programs.txt")) {
			String[] fields = line.split(" ", 3);
			if (List.of("*", distribution.choose("el", "debian"), stack.toString()).contains(fields[0])) {
				ServiceProgram program = ServiceProgram.read(fields[2]);
				programs.put(program.script(), program);
				Stream.of(fields[1].split(",")).filter(n -> !n.equals("-")).forEach(n -> programs.put(n, program));
			}
		}
		Map<String, List<String>> metadata = new HashMap<>();
		words("ocf-agents.txt").forEach(w -> metadata.put(w.get(0), w));
		words("resource-types.txt").forEach(w -> makers.put(w.get(0), () -> read(distribution, w, metadata.getOrDefault(w.get(1), List.of()))));
	}

	private Optional<ResourceType> find(String type) {
		return Optional.ofNullable(makers.get(type)).map(maker -> types.computeIfAbsent(type, name -> maker.get()));
	}

	static synchronized OcfAgents on(StackName stack) {
		return LOADED.computeIfAbsent(stack, OcfAgents::new);
	}

	/** How a resource type runs on the cluster's distribution. */
	public static Optional<ResourceType> type(EffectiveCluster cluster, String type) {
		return on(cluster.stack().name()).find(type);
	}

	/** The parameters of each agent that has a resource type, without those that are named like a keyword. A required one ends in {@code !}. */
	public static Map<String, List<String>> parameters() {
		return words("ocf-agents.txt").collect(Collectors.toMap(List::getFirst, w -> w.subList(5, w.size())));
	}

	@Override
	public Optional<ResourceAgent> of(String type) {
		return find(type).map(ResourceType::language);
	}

	@Override
	public Set<String> types() {
		return Collections.unmodifiableSet(makers.keySet());
	}

	@Override
	public boolean isEverywhere(String key) {
		return key.equals(ID.key()) || key.equals(ServiceLayout.PARALLEL.key()) || ServiceSettings.OPERATIONS.stream().anyMatch(s -> s.key().equals(key));
	}

	@Override
	public boolean isForbidden(String parent, String child) {
		return false;
	}

	@Override
	public boolean isSingle(String type) {
		return SINGLE.contains(type);
	}

	@Override
	public List<String> unique(String type) {
		return UNIQUE.getOrDefault(type, List.of());
	}

	@Override
	public ServiceProgram program(String script) {
		return programs.getOrDefault(script, ServiceProgram.unknown(script));
	}

	@Override
	public Optional<ServiceProgram> programOf(String type) {
		return programs.values().stream().filter(p -> p.startedBy().contains(type) || p.neededBy().contains(type)).findFirst();
	}

	@Override
	public int startLevel(String parent, String child) {
		List<String> order = ORDER.getOrDefault(parent, List.of());
		return order.contains(child) ? order.indexOf(child) : order.size();
	}

	private static Stream<List<String>> words(String file) {
		return DataLines.of(OcfAgents.class, file).stream().map(l -> List.of(l.split(" ")));
	}

	private ResourceType read(Distribution distribution, List<String> line, List<String> metadata) {
		String type = line.get(0);
		Optional<String> agent = line.get(1).equals("systemd") ? programOf(type).map(p -> "systemd:" + p.script()) : metadata.stream().findFirst();
		List<String> own = line.subList(2, line.size());
		Stream<String> inherited = metadata.stream().skip(5)
				.map(p -> p.contains("!") && !distribution.requiredParameters(line.get(1)).contains(bare(p)) ? p.replace("!", "") : p)
				.filter(p -> own.stream().noneMatch(o -> o.endsWith("=" + bare(p)))).map(p -> p.replace('_', '-') + "=" + bare(p));

		Map<String, SettingSpec> specs = new LinkedHashMap<>();
		Map<String, String> nativeNames = new HashMap<>();
		List<String> required = new ArrayList<>();
		Stream.concat(own.stream(), inherited).filter(p -> !p.startsWith("=")).map(p -> p.split("=")).forEach(sides -> {
			String key = bare(sides[0]);
			ValueType value = sides[0].contains("?") ? ValueType.FLAG : PATHS.contains(key) ? ValueType.PATH
					: key.equals("options") && line.get(1).endsWith(":exportfs") ? EXPORT_OPTIONS : ValueType.TEXT;
			specs.put(key, SettingSpec.of(key, value, meaning(type, key).orElse("Passed to the agent as " + sides[sides.length - 1]) + (sides[0].contains("!") && !DERIVED.contains(key) ? " (required)" : ""),
					agent.orElse("Clusterwright")));
			if (sides.length > 1) {
				nativeNames.put(key, sides[1]);
			}
			if (sides[0].contains("!")) {
				required.add(key);
			}
		});
		if (type.equals("ip")) {
			specs.put(ServiceAddresses.HOST_NAME, SettingSpec.of(ServiceAddresses.HOST_NAME, ValueType.HOST,
					"The address's names in /etc/hosts", "hosts(5)").many());
		}
		ServiceSettings.OPERATIONS.forEach(s -> specs.put(s.key(), s));
		specs.put(INLINE, IN_PLACE);
		specs.putIfAbsent(ID.key(), ID);
		specs.putIfAbsent(ServiceLayout.PARALLEL.key(), ServiceLayout.PARALLEL);
		ResourceType.Timing timing = metadata.isEmpty() ? ResourceType.Timing.UNIT : new ResourceType.Timing(metadata.get(1), metadata.get(2), metadata.get(3), metadata.get(4));
		return new ResourceType(agent, timing, nativeNames, distribution.choose(Map.of(), debianDefaults(distribution, line.get(1))),
				new ResourceAgent(type, type.equals("ip") ? "address" : "name", List.copyOf(required), Collections.unmodifiableMap(specs)));
	}

	@Override
	public Map<String, String> packagedPaths(String typeOrAgent) {
		Optional<ResourceType> type = find(typeOrAgent);
		String agent = type.flatMap(ResourceType::agent).orElse(typeOrAgent);
		Distribution distribution = Distribution.of(stack);
		// A resource type supplies its defaults itself.
		Map<String, String> debian = new TreeMap<>(type.isPresent() ? Map.of() : debianDefaults(distribution, agent));
		if (agent.equals("ocf:heartbeat:pgsql")) {
			debian.put("pgdata", distribution.postgresData());
			debian.put(type.isPresent() ? "config-file" : "config",
					distribution.postgresConfiguration() + "/postgresql.conf");
		}
		return stack.hasSystem() ? distribution.choose(Map.of(), debian) : Map.of();
	}

	/** Where Debian's paths are not those that an agent assumes. pgsql refuses to start without socketdir, because Debian's postgresql.conf sets unix_socket_directories. */
	private static Map<String, String> debianDefaults(Distribution debian, String agent) {
		return switch (agent) {
			case "ocf:heartbeat:pgsql" -> Map.of("pgctl", debian.postgresPrograms() + "/pg_ctl", "socketdir", "/var/run/postgresql");
			// The agent creates its log file but not the directory, and mariadb-server has no /var/log/mysql.
			case "ocf:heartbeat:mysql" -> Map.of("config", "/etc/mysql/my.cnf", "socket", "/run/mysqld/mysqld.sock",
					"log", "/var/log/mysqld.log");
			default -> Map.of();
		};
	}

	private static Optional<String> meaning(String type, String key) {
		return Optional.ofNullable(MEANINGS.getOrDefault(type + " " + key, MEANINGS.get("* " + key)));
	}

	private static Map<String, String> meanings() {
		Map<String, String> meanings = new HashMap<>();
		DataLines.of(OcfAgents.class, "parameter-help.txt").stream().map(line -> line.split(" ", 3))
				.forEach(fields -> Stream.of(fields[0].split(",")).forEach(type -> meanings.put(type + " " + fields[1], fields[2])));
		return meanings;
	}

	private static String bare(String marked) {
		return marked.replace("!", "").replace("?", "");
	}

	@Override
	public Optional<String> agentName(String type) {
		return find(type).flatMap(ResourceType::agent);
	}
}
