package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;

/** DRBD: its global and common options, and the resources with hosts, minors, ports, addresses and backing disks. */
public final class Replication {
	/** The parameter that lists the defaults which a design does without. */
	public static final String LEAVE_OUT = "leave-out";
	private static final List<String> GLOBALS = List.of("usage-count", "minor-count", "dialog-refresh", "disable-ip-verification", "udev-always-use-vnr");
	private static final String OWN_DEFAULT = "chosen by Clusterwright";

	private final Catalog catalog;
	private final DrbdDialect dialect;
	private final boolean wrapsFencePeer;
	private final Optional<Drbd> drbd;
	private final DrbdOptions common;
	private final List<DrbdOption> globals = new ArrayList<>();
	private final List<ReplicatedResource> resources;
	private final Map<DrbdResource, ReplicatedResource> byDesign = new HashMap<>();
	private final Map<String, ReplicatedResource> byDevice = new HashMap<>();
	private final Map<DrbdResource, RawDrbdOptions> rawOptions = new HashMap<>();
	private final RawDrbdOptions rawCommon;

	Replication(EffectiveCluster cluster) {
		catalog = cluster.catalog();
		drbd = Statements.first(cluster.design(), Drbd.class);
		dialect = drbd.map(d -> DrbdDialect.of(cluster.stack(), d)).orElseGet(cluster.stack()::drbd);
		wrapsFencePeer = cluster.stack().wrapsFencePeer();
		common = new DrbdOptions(catalog, dialect, drbd.orElse(null));
		rawCommon = new RawDrbdOptions(Stream.concat(Statements.all(cluster.design(), Raw.class).stream(), drbd.stream().flatMap(RawDrbdOptions::in)));
		drbd.ifPresent(this::completeCommon);
		drbd.ifPresent(this::readGlobals);
		resources = drbd.map(d -> new ResourcePlanner(cluster, dialect, d).plan()).orElse(List.of());
		resources.forEach(r -> byDesign.put(r.design(), r));
		resources.forEach(r -> r.volumes().forEach(v -> r.deviceNames(v).forEach(name -> byDevice.putIfAbsent(name, r))));
		Map<String, String> hosts = new HashMap<>();
		cluster.nodes().forEach(n -> hosts.put(n.name().value(), n.hostName().value()));
		resources.forEach(r -> r.hosts().forEach(h -> hosts.put(h.node().name().value(), h.name().value())));
		common.translate("startup", "become-primary-on", hosts);
		resources.forEach(r -> r.options().translate("startup", "become-primary-on", hosts));
		drbd.ifPresent(RaceWinners.of(this)::complete);
	}

	/** Absent in a design without DRBD. */
	public Optional<Drbd> design() {
		return drbd;
	}

	public DrbdDialect dialect() {
		return dialect;
	}

	/** The command that a handler runs unless the design sets it. */
	public Optional<String> defaultHandler(String name) {
		if (wrapsFencePeer && name.equals("fence-peer")) {
			return dialect.fencePeerWrapper();
		}
		return dialect.script(name).or(() -> catalog.spec("drbd.handlers", name).flatMap(SettingSpec::defaultText));
	}

	/** The stack's own fence-peer handler. */
	public String fencePeer() {
		return defaultHandler("fence-peer").orElseThrow();
	}

	/** Whether DRBD's own quorum keeps a minority of the hosts from writing. */
	public boolean hasQuorum(ReplicatedResource resource) {
		return option(resource, "options", "quorum").filter(q -> !q.value().equals("off")).isPresent();
	}

	/** The paths of DRBD's files; none in a design without DRBD. */
	public List<String> files() {
		return drbd.map(d -> new DrbdFiles(d).all()).orElse(List.of());
	}

	/** The word of {@code leave-out} that switches off the default of an option. */
	public Optional<Effective<String>> leftOut(String option) {
		return drbd.stream().flatMap(d -> Settings.list(d, LEAVE_OUT).stream())
				.filter(w -> w.value().equals(option) || w.value().equals("handlers") && dialect.handlers().contains(option)).findFirst();
	}

	/** Where the numbers of resources begin: {@code first-port}, {@code first-minor}. */
	public long first(String key) {
		return drbd.map(d -> ResourcePlanner.first(catalog, d, key)).orElseGet(() -> catalog.defaultNumber("drbd", key));
	}

	/** In the author's order. */
	public List<ReplicatedResource> resources() {
		return resources;
	}

	public Optional<ReplicatedResource> resource(DrbdResource design) {
		return Optional.ofNullable(byDesign.get(design));
	}

	/** The resource of a device's path: /dev/drbdMINOR or, by udev, /dev/drbd/by-res/NAME. */
	public Optional<ReplicatedResource> at(String device) {
		return device.startsWith("/dev/drbd") ? Optional.ofNullable(byDevice.get(device)) : Optional.empty();
	}

	public DrbdOptions common() {
		return common;
	}

	/** The options of the global section. */
	public List<DrbdOption> globals() {
		return List.copyOf(globals);
	}

	/** The common protocol; what a resource says goes before it. */
	public Optional<Effective<String>> protocol() {
		return drbd.map(d -> protocol(d, common)
				.orElseGet(() -> Effective.byDefault("C", d, "a write completes once it is on both disks")));
	}

	static Optional<Effective<String>> protocol(Block block, DrbdOptions options) {
		return options.protocol().or(() -> Settings.text(block, "protocol")).or(() -> passedThrough(block, "protocol"));
	}

	public Effective<String> protocol(ReplicatedResource resource) {
		return raw(resource).find("protocol").or(resource::protocol).or(this::protocol).orElseThrow();
	}

	/** What holds for a resource: said there, else in the common part, else DRBD's own default. Absent where leaving it out is its value. */
	public Optional<Effective<String>> option(ReplicatedResource resource, String section, String name) {
		return raw(resource).find(name).or(() -> rawCommon.find(name).filter(any -> resource.options().find(section, name).isEmpty()))
				.or(() -> statedOption(resource, section, name));
	}

	/** Whether raw text gives an option to some of the resource's hosts or connections, and not to all alike. */
	public boolean isUneven(ReplicatedResource resource, String name) {
		return raw(resource).isUneven(name, resource.hosts().size());
	}

	private RawDrbdOptions raw(ReplicatedResource resource) {
		return rawOptions.computeIfAbsent(resource.design(), design -> new RawDrbdOptions(RawDrbdOptions.in(design)));
	}

	/** Without raw text, which must not change what is generated around it. */
	Optional<Effective<String>> statedOption(ReplicatedResource resource, String section, String name) {
		return resource.options().find(section, name).or(() -> common.find(section, name)).map(DrbdOption::text).or(() -> builtIn(resource, section, name));
	}

	private Optional<Effective<String>> builtIn(ReplicatedResource resource, String section, String name) {
		if (leftOut(name).isPresent()) {
			return leftOut(name).map(w -> w.map(word -> name.equals("fencing") ? "dont-care" : ""));
		}
		if (section.equals("net") && name.startsWith("after-sb-")) {
			return Optional.of(Effective.byDefault("disconnect", resource.design(), "drbd.conf(5), DRBD " + dialect.version()));
		}
		DrbdDialect.Key key = dialect.negates(name) ? new DrbdDialect.Key(section, name) : dialect.key(section, name);
		return catalog.spec("drbd." + key.section(), key.name()).flatMap(s -> s.defaultText().map(t -> Effective.byDefault(DrbdOptions.nativeText(s.type(), t), resource.design(), s.source())));
	}

	/** The timeouts without which a resource waits for its peer for ever when it starts. */
	public List<String> endlessWaits(ReplicatedResource resource) {
		return List.of("wfc-timeout", "degr-wfc-timeout").stream().filter(t -> catalog.spec("drbd.startup", t).isPresent())
				.filter(t -> option(resource, "startup", t).filter(v -> !v.value().equals("0")).isEmpty()).toList();
	}

	public boolean isDualPrimary(ReplicatedResource resource) {
		return statedOption(resource, "net", "allow-two-primaries").filter(v -> v.value().equals("yes")).isPresent();
	}

	/** Whether the stack's own program is the fence-peer handler of any resource. */
	public boolean usesFencePeerScript() {
		return drbd.isPresent() && (isOurs(common) || resources.stream().anyMatch(r -> isOurs(r.options())));
	}

	private boolean isOurs(DrbdOptions options) {
		return options.find("handlers", "fence-peer").filter(o -> o.values().equals(List.of(fencePeer()))).isPresent();
	}

	private void completeCommon(Drbd design) {
		for (String name : dialect.handlers()) {
			catalog.spec("drbd.handlers", name).filter(s -> leftOut(name).isEmpty()).ifPresent(s -> common.complete("handlers", stock(design, s.orElse(defaultHandler(name).orElseThrow()))));
		}
		common.moveToFront("handlers", dialect.handlers());
		catalog.spec("drbd.disk", "fencing").filter(s -> leftOut(s.key()).isEmpty()).ifPresent(s -> common.complete("disk", stock(design, s)));
		Statements.first(design, DualPrimary.class).ifPresent(common::completeDualPrimary);
		if (dialect.hasNetProtocol()) {
			catalog.spec("drbd", "protocol").filter(s -> leftOut(s.key()).isEmpty() && passedThrough(design, s.key()).isEmpty())
					.ifPresent(s -> common.complete("net", stock(design, s)));
			common.moveToFront("net", List.of("protocol", "fencing", "allow-two-primaries"));
			common.moveToFront("disk", List.of("fencing"));
		}
	}

	private static DrbdOption stock(Drbd design, SettingSpec spec) {
		return DrbdOption.of(spec.key(), Effective.byDefault(spec.defaultText().orElse(""), design, spec.source()));
	}

	private void readGlobals(Drbd design) {
		Optional<Section> section = Statements.section(design, "global");
		for (String name : GLOBALS) {
			Optional<DrbdOption> said = section.flatMap(s -> Statements.all(s, Option.class).stream().filter(o -> name.equals(o.getKey())).findFirst()).map(DrbdOptions::nativeOption)
					.or(() -> section.flatMap(s -> Settings.text(s, name)).or(() -> Settings.text(design, name)).flatMap(t -> global(name, t)));
			said.or(() -> name.equals("usage-count") && leftOut(name).isEmpty() ? Optional.of(DrbdOption.of(name, Effective.byDefault("yes", design, OWN_DEFAULT))) : Optional.empty())
					.ifPresent(globals::add);
		}
		section.map(s -> Statements.all(s, Option.class)).orElse(List.of()).stream().filter(o -> o.getKey() != null && !GLOBALS.contains(o.getKey()))
				.forEach(o -> globals.add(DrbdOptions.nativeOption(o)));
	}

	private static Optional<DrbdOption> global(String name, Effective<String> text) {
		if (!name.equals("disable-ip-verification") && !name.equals("udev-always-use-vnr")) {
			return Optional.of(DrbdOption.of(name, text));
		}
		return text.value().matches("yes|on|true|1") ? Optional.of(DrbdOption.flag(name, text.origin())) : Optional.empty();
	}

	/** The common part's options that are no section's: {@code option "protocol" "B"}. */
	public static List<DrbdOption> passedThrough(Block block) {
		return Statements.all(block, Option.class).stream().filter(o -> o.getKey() != null).map(DrbdOptions::nativeOption).toList();
	}

	static Optional<Effective<String>> passedThrough(Block block, String name) {
		return passedThrough(block).stream().filter(o -> o.name().equals(name)).findFirst().map(DrbdOption::text);
	}

	/** How many devices the kernel module makes room for: as said, else drbdadm's own sum. */
	public long minorCount() {
		if (dialect.volumes()) {
			// Since 8.4 minors are allocated on demand.
			return 1 << 20;
		}
		return globals.stream().filter(o -> o.name().equals("minor-count")).map(o -> o.text().value()).filter(t -> t.matches("[0-9]{1,9}")).map(Long::parseLong).findFirst()
				.orElse(Math.max(32, resources.size() + 11L));
	}
}
