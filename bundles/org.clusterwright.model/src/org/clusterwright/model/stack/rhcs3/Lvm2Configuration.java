package org.clusterwright.model.stack.rhcs3;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** lvm.conf of LVM 2.02 as EL6 has it, with clvmd, and rgmanager's lvm.sh for groups that move. */
final class Lvm2Configuration implements LvmConfiguration {
	private record Word(String path, boolean number, boolean list) {
	}

	private static final String VOLUME_LIST = "activation/volume_list";
	private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
	/** Option values that go into the file as they are: a number, or a list or string in LVM's own syntax. */
	private static final Pattern BARE = Pattern.compile("-?[0-9]{1,18}(?:\\.[0-9]+)?|" + STRING + "|\\[(?:[ ,0-9.-]++|" + STRING + ")*+\\]");
	private static final Map<String, Word> WORDS = words();

	private final EffectiveCluster cluster;
	private final Optional<Section> section;
	private final List<Parameter> parameters = new ArrayList<>();

	Lvm2Configuration(EffectiveCluster cluster) {
		this.cluster = cluster;
		this.section = Statements.section(cluster.design(), "lvm");
		if (section.isEmpty() && cluster.volumes().groups().isEmpty()) {
			return;
		}
		parameters.add(new Parameter("devices/filter", false, true, filter()));
		parameters.add(new Parameter("global/locking_type", true, false, lockingType().map(List::of)));
		if (clustered() || number("fallback-to-local-locking").isPresent()) {
			Effective<String> fallback = number("fallback-to-local-locking")
					.orElseGet(() -> Effective.derived("0", cluster.design(), "without its cluster a node must not touch clustered volume groups"));
			parameters.add(new Parameter("global/fallback_to_local_locking", true, false, fallback.map(List::of)));
		}
		section.ifPresent(this::addWritten);
	}

	@Override
	public List<Parameter> parameters() {
		return List.copyOf(parameters);
	}

	@Override
	public List<Parameter> parameters(EffectiveNode node) {
		if (cluster.volumes().groups().stream().noneMatch(this::failsOver)) {
			return parameters();
		}
		List<Parameter> all = new ArrayList<>(parameters);
		all.removeIf(p -> p.path().equals(VOLUME_LIST));
		all.add(new Parameter(VOLUME_LIST, false, true, volumeList(node)));
		return List.copyOf(all);
	}

	/** Whether rgmanager's lvm.sh moves the group from node to node, with a tag that says whose it is. A clustered group needs no tag. */
	@Override
	public boolean failsOver(EffectiveVolumeGroup group) {
		return !group.local() && !group.clustered().value() && cluster.services().all().stream().flatMap(s -> s.all().stream()).map(cluster.services()::definition)
				.anyMatch(r -> r.type().equals("lvm") && r.parameter("vg-name").filter(p -> p.value().value().equals(group.name().value())).isPresent());
	}

	@Override
	public Optional<Effective<List<String>>> volumeList() {
		return parameters.stream().filter(p -> p.path().equals(VOLUME_LIST)).findFirst().map(Parameter::values);
	}

	@Override
	public boolean knowsLocalGroups() {
		return filterIsClosed() || volumeList().isPresent();
	}

	/** lvm.sh wants the node's own name in it as a tag, and not the group that it moves. */
	private Effective<List<String>> volumeList(EffectiveNode node) {
		List<String> list = new ArrayList<>();
		volumeList().ifPresentOrElse(w -> list.addAll(w.value()),
				() -> cluster.volumes().groups().stream().filter(g -> !failsOver(g) && g.nodes().contains(node)).forEach(g -> list.add(g.name().value())));
		String tag = "@" + node.hostName().value();
		if (!list.contains(tag)) {
			list.add(tag);
		}
		return Effective.derived(List.copyOf(list), cluster.design(), "the node's own groups, and those that rgmanager has tagged with its name", node.hostName().origin());
	}

	/** Whether a volume group is shared through clvmd. */
	@Override
	public boolean clustered() {
		return cluster.volumes().groups().stream().anyMatch(g -> g.clustered().value());
	}

	/** global/locking_type: 3 is clvmd's. */
	@Override
	public Effective<String> lockingType() {
		return number("locking-type").orElseGet(() -> clustered() ? Effective.derived("3", cluster.design(), "a volume group is clustered, so clvmd locks for all nodes")
				: Effective.derived("1", cluster.design(), "no volume group is clustered, so each node locks for itself"));
	}

	@Override
	public Optional<String> path(String key) {
		return Optional.ofNullable(WORDS.get(key)).map(Word::path);
	}

	/**
	 * devices/filter: what is written, else the DRBD devices and those of the other volume groups. Where the design says what the operating system is on, LVM sees nothing
	 * else, as in the tutorial. Elsewhere the system may have volume groups that the design does not know: then only the disks behind DRBD are hidden, and what is inside
	 * of the design's own volumes, which belongs to the guests.
	 */
	@Override
	public Effective<List<String>> filter() {
		List<Effective<String>> written = section.map(s -> Settings.list(s, "filter")).orElse(List.of());
		if (!written.isEmpty()) {
			return new Effective<>(written.stream().map(Effective::value).toList(), written.get(0).origin());
		}
		Set<String> patterns = new LinkedHashSet<>();
		List<Origin> inputs = new ArrayList<>();
		if (Statements.first(cluster.design(), Drbd.class).isPresent()) {
			patterns.add("a|^/dev/drbd[0-9]+$|");
		}
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
				if (volume.resource().isEmpty()) {
					patterns.add("a|^" + quoted(volume.device().value()) + "$|");
					inputs.add(volume.device().origin());
				}
			}
		}
		if (filterIsClosed()) {
			patterns.add("r|.*|");
			return Effective.derived(List.copyOf(patterns), cluster.design(), "DRBD devices and the devices of local volume groups, never a disk behind DRBD",
					inputs.toArray(Origin[]::new));
		}
		for (Effective<String> disk : behindDrbd()) {
			patterns.add("r|^" + quoted(disk.value()) + "$|");
			inputs.add(disk.origin());
		}
		cluster.volumes().groups().forEach(g -> patterns.add("r|^/dev/" + quoted(g.name().value()) + "/|"));
		return Effective.derived(List.copyOf(patterns), cluster.design(), "not the disks behind DRBD, nor what is inside of volumes; the system's own volume groups stay",
				inputs.toArray(Origin[]::new));
	}

	@Override
	public boolean filterIsClosed() {
		Set<String> known = cluster.partitions().physicalVolumes();
		return !cluster.nodes().isEmpty() && cluster.nodes().stream().allMatch(n -> cluster.partitions().of(n).system().isDescribed(known))
				&& behindDrbd().stream().noneMatch(d -> mayBeVolume(d.value()));
	}

	/** DRBD may lie on a volume of a group that the design does not describe: /dev/GROUP/VOLUME. */
	private boolean mayBeVolume(String device) {
		return device.indexOf('/', "/dev/".length()) > 0 && cluster.nodes().stream().allMatch(n -> cluster.partitions().of(n).diskOf(device).isEmpty())
				&& cluster.volumes().all().stream().noneMatch(v -> v.device().value().equals(device));
	}

	private List<Effective<String>> behindDrbd() {
		return cluster.replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).flatMap(d -> d.disk().stream()).toList();
	}

	private static String quoted(String text) {
		return text.replaceAll("[.+*?()\\[\\]^$\\\\|]", "\\\\$0");
	}

	private Optional<Effective<String>> number(String key) {
		return section.flatMap(s -> Settings.text(s, key)).map(v -> v.map(Lvm2Configuration::number0));
	}

	private static String number0(String text) {
		return switch (text) {
			case "yes", "on", "true" -> "1";
			case "no", "off", "false" -> "0";
			default -> text;
		};
	}

	private void addWritten(Block block) {
		WORDS.forEach((key, word) -> {
			if (parameters.stream().noneMatch(p -> p.path().equals(word.path))) {
				List<Effective<String>> values = Settings.list(block, key);
				if (!values.isEmpty()) {
					List<String> texts = values.stream().map(Effective::value).map(v -> word.number ? number0(v) : v).toList();
					parameters.add(new Parameter(word.path, word.number, word.list, new Effective<>(texts, values.get(0).origin())));
				}
			}
		});
		for (Option option : Statements.all(block, Option.class)) {
			List<String> values = option.getValues().stream().map(Settings::text).toList();
			if (option.getKey() != null && !values.isEmpty() && parameters.stream().noneMatch(p -> p.path().equals(option.getKey()))) {
				boolean number = values.stream().allMatch(v -> BARE.matcher(v).matches());
				parameters.add(new Parameter(option.getKey(), number, values.size() > 1, Effective.set(values, option, DesignPackage.Literals.OPTION__VALUES)));
			}
		}
	}

	private static Map<String, Word> words() {
		Map<String, Word> words = new LinkedHashMap<>();
		words.put("filter", new Word("devices/filter", false, true));
		words.put("locking-type", new Word("global/locking_type", true, false));
		words.put("fallback-to-local-locking", new Word("global/fallback_to_local_locking", true, false));
		words.put("fallback-to-clustered-locking", new Word("global/fallback_to_clustered_locking", true, false));
		words.put("wait-for-locks", new Word("global/wait_for_locks", true, false));
		words.put("locking-dir", new Word("global/locking_dir", false, false));
		words.put("scan", new Word("devices/scan", false, true));
		words.put("preferred-names", new Word("devices/preferred_names", false, true));
		words.put("write-cache-state", new Word("devices/write_cache_state", true, false));
		words.put("md-component-detection", new Word("devices/md_component_detection", true, false));
		words.put("ignore-suspended-devices", new Word("devices/ignore_suspended_devices", true, false));
		words.put("volume-list", new Word(VOLUME_LIST, false, true));
		words.put("log-level", new Word("log/level", true, false));
		words.put("log-syslog", new Word("log/syslog", true, false));
		words.put("log-file", new Word("log/file", false, false));
		words.put("backup", new Word("backup/backup", true, false));
		words.put("archive", new Word("backup/archive", true, false));
		words.put("retain-days", new Word("backup/retain_days", true, false));
		return words;
	}
}
