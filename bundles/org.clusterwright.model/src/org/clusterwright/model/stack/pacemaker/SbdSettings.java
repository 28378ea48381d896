package org.clusterwright.model.stack.pacemaker;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdVariable;
import org.eclipse.emf.ecore.EObject;

/** SBD's values: those of the section {@code sbd} or of a raw file, else derived, else sbd's own. Times are seconds. */
public final class SbdSettings {
	public static final String SECTION = "sbd";
	public static final List<String> FILES = List.of("/etc/sysconfig/sbd", "/etc/default/sbd");
	/** multipath.conf(5): a working path is checked only every max_polling_interval. */
	public static final long PATH_CHECK = 20;
	public static final long MULTIPATH_TIMEOUT = 30;
	/** Physical machines hardly come back sooner. */
	public static final long QUICK_BOOT = 30;

	private static final String SOURCE = "sbd(8)";
	private static final String DEVICE = "/[A-Za-z0-9_./:@+=-]+";
	static final List<SettingSpec> SPECS = List.of(
			spec("devices", new ValueType.Form("none|" + DEVICE, "the path of a disk, or none"),
					"Up to three shared disks; by default, those of the fence device").many(),
			spec("watchdog", new ValueType.Form(DEVICE, "the path of a device"), "The watchdog that resets the node")
					.orElse(SbdVariable.SBD_WATCHDOG_DEV.byDefault()),
			spec("timeout", ValueType.seconds(1, 3600),
					"Time until the watchdog resets a node. msgwait and the fencing "
					+ "timeouts follow from it. Disks that are in use keep theirs unless this is set"),
			spec("msgwait", ValueType.seconds(1, 7200),
					"Time until a message on the disks counts as obeyed; twice the timeout by default"),
			spec("delay-start", new ValueType.Form("yes|no|([2-9]|[1-9][0-9]{1,3})s", "yes, no, or a time such as 90s"),
					"Wait before starting, so that a node is not back before its fencing has ended"),
			spec("start-mode", ValueType.word("always", "clean"),
					"With clean, a fenced node stays out until its slot is cleared").orElse("always"),
			spec("watch-pacemaker", ValueType.FLAG, "Keep a node that has lost the disks running while it has quorum")
					.orElse("yes"),
			spec("timeout-action", ValueType.word("flush", "noflush", "reboot", "off", "crashdump"),
					"What sbd does to its own node; flush, reboot by default").many(),
			spec("file", new ValueType.Word(FILES),
					"Where the nodes keep these settings; by default, as the stack does"),
			spec("differs", new ValueType.Word(Stream.of(SbdVariable.values()).map(SbdVariable::key).toList()),
					"The settings in which the nodes or disks differ. Apply leaves those as they are").many());

	private final EffectiveCluster cluster;
	private final Optional<Section> section;
	private final ResourceGraph cib;
	private final List<CibResource> devices;
	private final Optional<Raw> raw;

	private SbdSettings(EffectiveCluster cluster) {
		this.cluster = cluster;
		Optional<Section> written = cluster.daemons().section(SECTION);
		cib = written.isPresent() ? CibTree.withoutSbdTimeouts(cluster) : CibTree.graph(cluster);
		devices = cib.resources().stream().filter(CibResource::isFenceDevice)
				.filter(device -> SbdReliance.isAgent(device.agent())).toList();
		raw = Stream.concat(Stream.<Block>of(cluster.design()), cluster.nodes().stream().map(EffectiveNode::design))
				.flatMap(block -> Statements.all(block, Raw.class).stream())
				.filter(text -> text.getText() != null && FILES.contains(String.valueOf(text.getPath()))).findFirst();
		// A new design's section has only a timeout for its disk, and gives way to a file that the author adds.
		section = written.filter(own -> raw.isEmpty() || devices.isEmpty() || own.getStatements().size() != 1
				|| Settings.find(own, "timeout").isEmpty());
	}

	public static SbdSettings of(EffectiveCluster cluster) {
		return cluster.theme(SbdSettings.class, () -> new SbdSettings(cluster));
	}

	private static SettingSpec spec(String key, ValueType type, String doc) {
		return SettingSpec.of(key, type, doc, SOURCE);
	}

	/** Only a design that has it manages sbd's file. */
	public Optional<Section> section() {
		return section;
	}

	/** sbd's file as raw text. */
	public Optional<Raw> raw() {
		return raw;
	}

	/** The fence devices that write to SBD disks. */
	public List<CibResource> devices() {
		return devices;
	}

	public static Optional<Effective<String>> disksOf(CibResource device) {
		return Stream.of("devices", "sbd_device").map(device.parameters()::get).filter(Objects::nonNull).findFirst();
	}

	public String file() {
		return section.flatMap(own -> Settings.text(own, "file")).map(Effective::value).filter(FILES::contains)
				.orElseGet(() -> Distribution.of(cluster.stack().name()).choose(FILES.getFirst(), FILES.getLast()));
	}

	public List<String> disks() {
		return SbdVariable.disks(value(SbdVariable.SBD_DEVICE).value());
	}

	/** A fence device that names no disks takes them from sbd's file, which the design may not know. */
	public boolean hasDisks() {
		return !devices.isEmpty() || !disks().isEmpty();
	}

	public boolean isOnMultipath() {
		return disks().stream().anyMatch(disk -> cluster.partitions().common().diskOf(disk)
				.map(PlannedDisk::isMultipath)
				.orElse(disk.startsWith("/dev/mapper/") || disk.contains("-mpath-")));
	}

	/** The longest that a silent iSCSI path holds up one of its disks; 0 if none is on iSCSI. */
	public long pathSeconds() {
		return disks().stream().flatMap(disk -> cluster.iscsi().under(disk).stream())
				.mapToLong(EffectiveTarget::pathSeconds).max().orElse(0);
	}

	/** Whether the nodes keep what each has. */
	public boolean differs(SbdVariable variable) {
		return section.stream().flatMap(own -> Settings.list(own, "differs").stream())
				.anyMatch(key -> key.value().equals(variable.key()));
	}

	/** Whether the disks' headers are the design's to change. */
	public boolean ownsHeaders() {
		return section.isPresent() && timeout().isSet() && !differs(SbdVariable.SBD_DEVICE)
				&& !differs(SbdVariable.SBD_WATCHDOG_TIMEOUT);
	}

	public Effective<Long> timeout() {
		return seconds(value(SbdVariable.SBD_WATCHDOG_TIMEOUT));
	}

	public Effective<Long> msgwait() {
		return section.flatMap(own -> Settings.text(own, "msgwait")).map(SbdSettings::seconds).orElseGet(
				() -> Effective.derived(2 * timeout().value(), timeout().origin().element(), "twice SBD's timeout"));
	}

	public long startDelay() {
		Effective<String> delay = value(SbdVariable.SBD_DELAY_START);
		return (delay.value().equals("yes") ? msgwait() : seconds(delay)).value();
	}

	private static Effective<Long> seconds(Effective<String> time) {
		return time.map(text -> Span.millis(text).orElse(0L) / 1000);
	}

	/** As sbd's file spells it. */
	public Effective<String> value(SbdVariable variable) {
		return written(variable).or(() -> derived(variable))
				.orElseGet(() -> Effective.byDefault(variable.byDefault(), place(), SOURCE));
	}

	private EObject place() {
		return section.<EObject>map(own -> own).orElseGet(
				() -> devices.isEmpty() ? cluster.design() : devices.getFirst().element().origin().element());
	}

	private Optional<Effective<String>> written(SbdVariable variable) {
		boolean isTimeout = variable == SbdVariable.SBD_WATCHDOG_TIMEOUT;
		if (section.isEmpty()) {
			return raw.flatMap(text -> Optional.ofNullable(SbdVariable.read(text.getText()).get(variable.name()))
					.map(line -> Effective.set(variable.plain(line.value()), text, DesignPackage.Literals.RAW__PATH)));
		}
		List<Effective<String>> words = Settings.list(section.get(), variable.key());
		String text = words.stream().map(word -> isTimeout ? seconds(word).value().toString() : word.value())
				.filter(word -> !word.equals("none"))
				.collect(Collectors.joining(variable == SbdVariable.SBD_DEVICE ? ";" : ","));
		return words.stream().findFirst().map(first -> first.map(_ -> variable.plain(text)));
	}

	private Optional<Effective<String>> derived(SbdVariable variable) {
		boolean addsDefaults = section.isEmpty() || CibStatements.addsDefaults(cluster.design());
		if (variable == SbdVariable.SBD_DEVICE) {
			return devices.stream().flatMap(device -> disksOf(device).stream()).findFirst().map(first -> Effective
					.derived(devices.stream().flatMap(device -> disksOf(device).stream())
							.flatMap(list -> SbdVariable.disks(list.value()).stream()).distinct()
							.collect(Collectors.joining(";")), first.origin().element(), "the fence device's disks"));
		} else if (variable == SbdVariable.SBD_WATCHDOG_TIMEOUT && !hasDisks()) {
			return Sbd.syncSeconds(cluster).map(sync -> because(sync + Sbd.DEFAULT_WATCHDOG_SECONDS,
					"SBD distrusts quorum unless its timeout covers the quorum device's sync timeout"));
		} else if (variable == SbdVariable.SBD_WATCHDOG_TIMEOUT && section.isPresent() && addsDefaults) {
			return Optional.of(because(Math.max(MULTIPATH_TIMEOUT, 2 * pathSeconds()),
					"it must outlast the failure of a path")).filter(_ -> isOnMultipath() || pathSeconds() > 0);
		} else if (variable == SbdVariable.SBD_DELAY_START && hasDisks() && addsDefaults
				&& (cluster.nodes().stream().anyMatch(cluster.hypervisors()::isVirtual)
						|| section.isPresent() && msgwait().value() >= QUICK_BOOT)
				&& cluster.bootServices().startsAtBoot("corosync")) {
			return Optional.of(because("yes", "a node can be back before its fencing has ended"));
		}
		return Optional.empty();
	}

	private Effective<String> because(Object value, String rule) {
		return Effective.derived(value.toString(), place(), rule);
	}

	/** What the nodes' file must say. Beside disks, only Pacemaker reads the timeout there, for its own wait. */
	public Map<SbdVariable, Effective<String>> variables() {
		Map<SbdVariable, Effective<String>> all = new EnumMap<>(SbdVariable.class);
		Stream.of(SbdVariable.values()).filter(variable -> !differs(variable))
				.forEach(variable -> all.put(variable, value(variable)));
		if (hasDisks() && (reliance().watchdogWait() == 0 || !timeout().isSet())) {
			all.remove(SbdVariable.SBD_WATCHDOG_TIMEOUT);
		}
		if (hasDisks() && disks().isEmpty()) {
			all.remove(SbdVariable.SBD_DEVICE);
		}
		return all;
	}

	public SbdReliance reliance() {
		return SbdReliance.of(texts(CibTree.view(cluster).settings("crm_config")),
				devices.stream().map(device -> texts(device.parameters())).toList());
	}

	private static Map<String, String> texts(Map<String, Effective<String>> values) {
		return values.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, pair -> pair.getValue().value()));
	}

	/** sbd's agent demands 1.2 times msgwait. Pacemaker's own minute stays on top of that, for delays. */
	public long fenceTimeout() {
		long wait = hasDisks() ? msgwait().value() : Math.max(2 * timeout().value(),
				cib.property(SbdReliance.WATCHDOG_WAIT).map(time -> seconds(time).value()).orElse(0L));
		return SbdReliance.DEFAULT_FENCE_TIMEOUT + Math.ceilDiv(wait * 6, 5);
	}

	/** The cluster properties that follow from the section. */
	static Map<String, Effective<String>> properties(EffectiveCluster cluster) {
		Map<String, Effective<String>> properties = new TreeMap<>();
		if (cluster.daemons().section(SECTION).isPresent() && CibStatements.addsDefaults(cluster.design())
				&& of(cluster).section.isPresent()) {
			SbdSettings sbd = of(cluster);
			properties.put(SbdReliance.FENCE_TIMEOUT, sbd.because(sbd.fenceTimeout() + "s", "1.2 x SBD's wait + 60 s"));
			if (!sbd.hasDisks()) {
				properties.put(SbdReliance.WATCHDOG_WAIT, sbd.because(2 * sbd.timeout().value(),
						"twice SBD's timeout"));
			}
			properties.keySet().removeIf(name -> sbd.cib.property(name).isPresent());
		}
		return properties;
	}

	/** A parameter of the section, in the design's spelling. */
	Optional<Effective<String>> parameter(String key) {
		return switch (key) {
			case "msgwait" -> Optional.of(msgwait().map(time -> time + "s"));
			case "file" -> Optional.of(because(file(), "the stack's"));
			default -> Stream.of(SbdVariable.values()).filter(variable -> variable.key().equals(key)).findFirst()
					.map(variable -> value(variable).map(text -> String.join(", ", words(text))));
		};
	}

	/** A variable's value as a design writes it. */
	public static List<String> words(String value) {
		return value.isEmpty() ? List.of("none") : SbdVariable.disks(value.replaceFirst("^[0-9]+$", "$0s"));
	}

	public boolean waitsTooBriefly() {
		return msgwait().value() < 2 * timeout().value();
	}

	/** Whether it has no disks, and its watchdog would fire before the quorum device has answered. */
	public boolean distrustsQuorum() {
		return !hasDisks() && timeout().value() < Sbd.syncSeconds(cluster).orElse(0L);
	}
}
