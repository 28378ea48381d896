package org.clusterwright.model.stack.rhcs3;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.text.DataLines;

/** rgmanager's resource agents, from {@code resource-agents.txt}, and the daemons that they need, from {@code service-programs.txt}, both beside this class. */
final class RgmanagerAgents implements ResourceAgents {
	private static final long YEAR = 366L * 86_400;
	private static final Set<String> FLAGS = Set.of("force_unmount", "self_fence", "nfslock", "nfsrestart", "quick_status", "force_fsck", "monitor_link", "disable_rdisc",
			"use_findmnt", "no_unmount", "allow_recover");
	private static final Set<String> SECONDS = Set.of("shutdown_wait", "sleeptime", "startup_wait");

	/** What the agents, or mount(8) on their behalf, take and nothing else. */
	private static final Map<String, String[]> WORDS = Map.of("fs fstype", new String[] {"ext4", "ext3", "ext2", "xfs", "btrfs", "gfs2", "jfs", "reiserfs", "tmpfs", "vfat", "vxfs"},
			"clusterfs fstype", new String[] {"gfs2", "gfs"}, "netfs fstype", new String[] {"nfs", "nfs4", "cifs"}, "ip family", new String[] {"auto", "inet", "inet6", "ipv4", "ipv6"},
			"oracledb type", new String[] {"base", "base-em", "10g", "ias", "10g-ias"}, "SAPDatabase DBTYPE", new String[] {"ORA", "DB6", "ADA"});

	private static final SettingSpec INLINE = SettingSpec.of(ResourceAgents.INLINE, ValueType.FLAG, "Define it inline in the service instead of as a shared resource", "rgmanager").orElse("no");

	/** By their first word. A design uses few of them, so they are parsed on demand. */
	private final Map<String, String> agentLines = byFirstWord("resource-agents.txt");
	private final Map<String, String> programLines = byFirstWord("service-programs.txt");
	private final Map<String, ResourceAgent> agents = new ConcurrentHashMap<>();
	private final Map<String, ServiceProgram> programs = new ConcurrentHashMap<>();

	@Override
	public Optional<ResourceAgent> of(String type) {
		return Optional.ofNullable(agentLines.get(type)).map(line -> agents.computeIfAbsent(line, RgmanagerAgents::read));
	}

	@Override
	public Set<String> types() {
		return Collections.unmodifiableSet(agentLines.keySet());
	}

	@Override
	public boolean isEverywhere(String key) {
		return ServiceSettings.EVERYWHERE.stream().anyMatch(s -> s.key().equals(key));
	}

	@Override
	public int startLevel(String parent, String child) {
		return ResourceTrees.startLevel(parent, child);
	}

	@Override
	public boolean isForbidden(String parent, String child) {
		return ResourceTrees.isForbidden(parent, child);
	}

	@Override
	public boolean isSingle(String type) {
		return ResourceTrees.isSingle(type);
	}

	@Override
	public List<String> unique(String type) {
		return ResourceTrees.unique(type);
	}

	@Override
	public ServiceProgram program(String script) {
		String line = programLines.get(script);
		return line == null ? ServiceProgram.unknown(script) : programs.computeIfAbsent(line, ServiceProgram::read);
	}

	@Override
	public Optional<ServiceProgram> programOf(String type) {
		return programLines.keySet().stream().filter(script -> programLines.get(script).contains(type)).map(this::program)
				.filter(p -> p.startedBy().contains(type) || p.neededBy().contains(type)).findFirst();
	}

	private static Map<String, String> byFirstWord(String file) {
		Map<String, String> lines = new LinkedHashMap<>();
		DataLines.of(RgmanagerAgents.class, file).forEach(line -> lines.put(line.split(" ", 2)[0], line));
		return lines;
	}

	private static ResourceAgent read(String line) {
		List<String> words = List.of(line.split(" "));
		String type = words.get(0);
		Map<String, SettingSpec> parameters = new LinkedHashMap<>();
		words.stream().skip(2).map(w -> w.replace("!", "")).forEach(a -> parameters.put(key(a), SettingSpec.of(key(a), type(type, a), "The agent's parameter " + a, "rgmanager's " + type + ".sh")));
		ServiceSettings.EVERYWHERE.forEach(s -> parameters.put(s.key(), s));
		parameters.put(ResourceAgents.INLINE, INLINE);
		List<String> required = words.stream().skip(2).filter(w -> w.endsWith("!")).map(w -> key(w.replace("!", ""))).toList();
		return new ResourceAgent(type, words.get(1).replace("!", ""), required, Collections.unmodifiableMap(parameters));
	}

	private static String key(String attribute) {
		return attribute.replace('_', '-');
	}

	private static ValueType type(String agent, String attribute) {
		String[] words = WORDS.get(agent + " " + attribute);
		return words != null ? ValueType.word(words) : FLAGS.contains(attribute) ? ValueType.FLAG
				: SECONDS.contains(attribute) ? ValueType.seconds(0, YEAR)
						: Stream.of("mountpoint", "file").anyMatch(attribute::equals) ? ValueType.PATH : ValueType.TEXT;
	}

	@Override
	public Optional<String> agentName(String type) {
		return of(type).map(a -> a.type() + ".sh");
	}
}
