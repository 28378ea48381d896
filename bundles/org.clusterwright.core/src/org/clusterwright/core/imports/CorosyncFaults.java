package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.imports.SavedConfiguration.Fault;
import org.clusterwright.dsl.validation.pacemaker.CorosyncResultChecks;
import org.clusterwright.formats.clusterconf.ClusterConf;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.findings.Code;

/** What is certainly wrong in the copies of corosync.conf, of which a design keeps only one. */
final class CorosyncFaults {
	private final Map<FoundFile, ConfigElement> copies = new LinkedHashMap<>();
	private final Optional<String> reportedVersion;

	CorosyncFaults(List<FoundFile> files) {
		CorosyncConf format = new CorosyncConf();
		files.stream().filter(file -> format.recognises(file) && Truncation.of(file).isEmpty())
				.forEach(file -> copies.put(file, CorosyncParser.parse(file.text()).root()));
		// An excerpt shows nothing for certain, and cman does not read the file.
		boolean hasCman = files.stream().anyMatch(new ClusterConf()::recognises);
		copies.values().removeIf(root -> hasCman || totem(root, "version").isEmpty());
		reportedVersion = files.stream().filter(file -> file.path().equals(StackDetection.SYSINFO))
				.flatMap(file -> ClusterVersions.corosyncIn(file.text()).stream()).findFirst();
	}

	/** Whether a copy has another cluster_name than the first, for which an import would refuse all files. */
	boolean hasOtherName(FoundFile file) {
		return copies.containsKey(file) && !totem(copies.get(file), "cluster_name")
				.equals(totem(copies.values().iterator().next(), "cluster_name"));
	}

	Stream<Fault> faults(ImportedDesign imported) {
		Optional<String> version = reportedVersion.or(() -> imported.stack().filter(stack -> !stack.guessed()
				&& stack.name().hasSystem() && stack.name().family() == StackFamily.PACEMAKER).map(_ -> "3"));
		Map<String, Fault> faults = new LinkedHashMap<>();
		copies.forEach((file, root) -> Stream.concat(refusals(file, root, version), difference(file).stream())
				.forEach(fault -> faults.putIfAbsent(fault.message(), fault)));
		return faults.values().stream();
	}

	private static Stream<Fault> refusals(FoundFile file, ConfigElement root, Optional<String> known) {
		Optional<String> version = known.or(() -> totem(root, "transport").filter("knet"::equals).map(_ -> "3"));
		// Corosync 1 has other rules, and no nodelist.
		if (version.map(number -> number.startsWith("1")).orElse(nodes(root).isEmpty())) {
			return Stream.empty();
		}
		List<String> reasons = new ArrayList<>(
				CorosyncResultChecks.refusals(root, version.orElse("2").startsWith("2")));
		reasons.retainAll(CorosyncResultChecks.refusals(root, version.orElse("3").startsWith("2")));
		boolean lacksProvider = file.fileName().equals("corosync.conf")
				&& root.all().noneMatch(section -> section.value("provider").isPresent());
		return Stream.concat(reasons.stream().map(reason -> ImportedFaults.fault(Code.COROSYNC_REFUSES, file, reason)),
				lacksProvider ? Stream.of(ImportedFaults.fault(Code.NO_QUORUM_PROVIDER, file)) : Stream.empty());
	}

	private Optional<Fault> difference(FoundFile file) {
		FoundFile first = copies.keySet().iterator().next();
		Map<String, String> usual = agreed(copies.get(first));
		Map<String, String> own = agreed(copies.get(file));
		return own.keySet().stream().filter(key -> usual.containsKey(key) && !usual.get(key).equals(own.get(key)))
				.findFirst().map(key -> new Fault("corosync-copies-differ", "The copies of corosync.conf differ: " + key
						+ " is " + own.get(key) + " here, but " + usual.get(key) + " in " + first.name()
						+ ". Put the same file on all nodes.", file.name()));
	}

	/** What nodes must agree on. A value that one copy leaves out may be the default, and a name may be the address. */
	private static Map<String, String> agreed(ConfigElement root) {
		Map<String, String> values = new LinkedHashMap<>();
		Stream.of("transport", "crypto_cipher", "crypto_hash")
				.forEach(key -> totem(root, key).ifPresent(value -> values.put(key, value)));
		totem(root, "secauth").filter(_ -> !values.containsKey("crypto_hash"))
				.ifPresent(on -> values.put("secauth", on));
		values.put("the transport", "udpu".equals(values.get("transport")) ? "udpu" : "not udpu");
		boolean multicast = totem(root, "transport").map("udp"::equals).orElse(nodes(root).isEmpty());
		root.all().filter(section -> section.tag().equals("interface")
				&& section.value("ringnumber").or(() -> section.value("linknumber")).orElse("0").equals("0"))
				.forEach(ring -> (multicast ? List.of("mcastport", "mcastaddr") : List.of("mcastport"))
						.forEach(key -> ring.value(key).ifPresent(value -> values.put(key, value))));
		// Corosync uses the name only to derive a multicast address.
		totem(root, "cluster_name").filter(_ -> multicast && !values.containsKey("mcastaddr"))
				.ifPresent(name -> values.put("cluster_name", name));
		for (ConfigElement node : nodes(root)) {
			String address = node.value("ring0_addr").orElse("");
			node.value("nodeid").ifPresent(id -> {
				values.put("the nodeid of " + node.value("name").orElse(address), id);
				AddressOwners.address(address)
						.ifPresent(ip -> values.put("the ring0_addr of node " + id, ip.toString()));
			});
		}
		if (!multicast) {
			values.put("the number of nodes", String.valueOf(nodes(root).size()));
		}
		totem(root, "config_version").filter(number -> !number.equals("0"))
				.ifPresent(number -> values.put("config_version", number));
		return values;
	}

	private static List<ConfigElement> nodes(ConfigElement root) {
		return root.child("nodelist").map(list -> list.children("node")).orElse(List.of());
	}

	private static Optional<String> totem(ConfigElement root, String key) {
		return root.child("totem").flatMap(totem -> totem.value(key));
	}
}
