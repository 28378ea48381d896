package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/** SBD on the members beside the design's, for plans and drift. */
public final class SbdComparison {
	private final Draft draft;
	private final SbdSettings wanted;
	private final Map<String, SbdState> found = new LinkedHashMap<>();

	public SbdComparison(Draft draft) {
		this.draft = draft;
		wanted = SbdSettings.of(draft.cluster());
		// A practice cluster sets sbd's disks up by itself, with other headers than the design's.
		draft.members().forEach(node -> draft.node(node).sbd()
				.filter(sbd -> !draft.isSimulated() || sbd.disks().isEmpty() && !wanted.hasDisks())
				.ifPresent(sbd -> found.put(node, sbd)));
	}

	static Map<String, String> properties(CibElement cib) {
		return values(cib.configuration().section("crm_config").pairs("cluster_property_set"));
	}

	private static Map<String, String> values(Stream<CibElement> pairs) {
		return pairs.collect(Collectors.toMap(pair -> pair.get("name"), pair -> pair.get("value"), (a, _) -> a));
	}

	static SbdReliance reliance(CibElement cib) {
		return SbdReliance.of(properties(cib), cib.configuration().all("primitive")
				.filter(primitive -> SbdReliance.isAgent(primitive.get("type")))
				.map(device -> values(device.pairs("instance_attributes"))).toList());
	}

	/** What a node would answer that is as the design says; empty without SBD. */
	static Optional<String> assumedAnswer(EffectiveCluster cluster) {
		SbdSettings sbd = SbdSettings.of(cluster);
		return !Sbd.isUsed(cluster) ? Optional.empty() : Optional.of(Stream.concat(
				Stream.of(SbdVariable.values()).map(variable -> variable + "=" + sbd.value(variable).value()),
				sbd.disks().stream().map(disk -> "sbd: watcher: " + disk + " - slot\n"
						+ new SbdHeader(disk, sbd.timeout().value(), sbd.msgwait().value()).dump()))
				.collect(Collectors.joining("\n", "sbd: inquisitor\nsbd: watcher: Pacemaker\nsbd: watcher: Cluster\n",
						"\n")));
	}

	Map<String, SbdState> found() {
		return found;
	}

	boolean isManaged() {
		return wanted.section().isPresent() && draft.design().manages(ManagedPart.COROSYNC);
	}

	public Optional<SbdHeader> header(String disk) {
		return found.values().stream().flatMap(sbd -> sbd.header(disk).stream()).findFirst();
	}

	/** All must agree, so what the design does not set comes from a disk that is in use. */
	SbdHeader wantedHeader(String disk) {
		SbdHeader designed = new SbdHeader(disk, wanted.timeout().value(), wanted.msgwait().value());
		SbdHeader old = found.values().stream().flatMap(sbd -> sbd.headers().stream())
				.min(Comparator.comparing(SbdHeader::disk)).orElse(designed);
		SbdHeader timeouts = wanted.ownsHeaders() ? designed : old;
		return new SbdHeader(disk, timeouts.watchdog(), old.allocate(), old.loop(), timeouts.msgwait());
	}

	/** The headers that the design wants in place of those that were read. */
	public List<SbdHeader> otherHeaders() {
		return wanted.disks().stream().filter(_ -> isManaged() && wanted.ownsHeaders()).map(this::wantedHeader)
				.filter(header -> header(header.disk()).filter(old -> !old.equals(header)).isPresent()).toList();
	}

	/** Sentences about the designed disks that a node should be able to read, and cannot. */
	public List<String> unread() {
		return found.entrySet().stream().filter(_ -> isManaged()).flatMap(node -> wanted.disks().stream()
				.filter(disk -> node.getValue().disks().contains(disk) && node.getValue().header(disk).isEmpty())
				.map(disk -> node.getKey() + " cannot read the SBD header of " + disk + ".")).toList();
	}

	/** Each with its nodes. */
	public Map<SbdState.Fault, List<String>> faults() {
		Map<SbdState.Fault, List<String>> faults = new LinkedHashMap<>();
		if (!found.isEmpty()) {
			draft.state().cib().map(SbdComparison::reliance).ifPresent(cib -> found.forEach((node, sbd) -> sbd
					.faults(cib).forEach(fault -> faults.computeIfAbsent(fault, _ -> new ArrayList<>()).add(node))));
		}
		return faults;
	}
}
