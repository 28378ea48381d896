package org.clusterwright.formats.hosts;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HostNames;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;

/** Makes a draft generate the names of the imported hosts files, in their order: those of the nodes, their BMCs, PDUs, switches and other hosts. */
final class HostsImport {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}(?:\\.[A-Za-z0-9_.-]{1,190})?");
	/** A longer file is a block list or a substitute for DNS, not a description of a cluster. */
	private static final int MOST_NAMES = 3_000;

	private final DesignDraft draft;
	private final Cluster design;
	private final EffectiveCluster cluster;
	private final Map<FoundFile, FoundHosts> files = new LinkedHashMap<>();
	/** For each address, the leading names that all files agree on. */
	private final Map<String, List<String>> shared = new LinkedHashMap<>();
	/** The statements that account for addresses, and get their comments. */
	private final Map<String, Statement> owners = new LinkedHashMap<>();
	private final Set<String> used = new HashSet<>();

	HostsImport(DesignDraft draft, List<FoundFile> found) {
		this.draft = draft;
		this.design = draft.design();
		this.cluster = draft.effective();
		Map<String, FoundHosts> byText = new HashMap<>();
		found.forEach(f -> files.put(f, byText.computeIfAbsent(f.text(), FoundHosts::of)));
		files.get(found.getFirst()).names().forEach((address, names) -> shared.put(address, names.stream().takeWhile(HostsImport::isName).toList()));
		byText.values().forEach(h -> shared.replaceAll((address, names) -> commonStart(names, h.names().getOrDefault(address, List.of()))));
		shared.values().removeIf(List::isEmpty);
	}

	private static boolean isName(String name) {
		return NAME.matcher(name).matches() && !name.equals(HostNames.NONE);
	}

	private static List<String> commonStart(List<String> one, List<String> other) {
		int mismatch = Arrays.mismatch(one.toArray(), other.toArray());
		return mismatch < 0 ? one : one.subList(0, mismatch);
	}

	void read() {
		Loopback.ALL.forEach(this::loopback);
		cluster.networks().all().forEach(this::network);
		if (shared.values().stream().mapToInt(List::size).sum() <= MOST_NAMES) {
			shared.forEach((address, names) -> NativeValues.parsed(address, Address::parseAny)
					.filter(a -> isHost(a) && a.toString().equals(address) && !owners.containsKey(address))
					.filter(a -> used.add(names.getFirst())).ifPresent(a -> owners.put(address, statement(a, names))));
		}
		keepTheRest();
	}

	private static boolean isHost(Address address) {
		long first = address.isIpv6() ? address.high() >>> 56 : address.bits() >>> 24;
		return first != 0 && (address.isIpv6() ? first < 0xfe : first != 127 && first < 224);
	}

	private void loopback(Loopback loopback) {
		List<String> names = shared.getOrDefault(loopback.address(), List.of());
		if (!names.equals(loopback.usual())) {
			owners.put(loopback.address(), setNames(design, loopback.parameter(), names));
		}
	}

	private static Setting setNames(Block block, String key, List<String> names) {
		Parameters.set(block, key, (names.isEmpty() ? List.of(HostNames.NONE) : names).stream().map(Parameters::text).toList());
		return Settings.find(block, key).orElseThrow();
	}

	private void network(EffectiveNetwork network) {
		boolean main = cluster.networks().clusterNetwork().filter(network::equals).isPresent();
		Map<EffectiveNode, List<String>> names = new LinkedHashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.networks().addresses(node, network).stream().filter(a -> !main || !a.value().isIpv6()).map(a -> a.value().toString()).forEach(address -> {
				names.merge(node, shared.getOrDefault(address, List.of()), HostsImport::commonStart);
				owners.put(address, node.design());
			});
		}
		List<String> patterns = names.entrySet().stream().map(e -> patterns(e.getKey(), e.getValue())).reduce(HostsImport::commonStart).orElse(List.of());
		if (!names.keySet().stream().allMatch(n -> patterns(n, usualNames(n, network, main)).equals(patterns))) {
			setNames(network.design(), "names", patterns);
		}
		names.forEach((node, own) -> {
			used.addAll(own);
			if (main && own.size() > patterns.size()) {
				setNames(node.design(), "aliases", own.subList(patterns.size(), own.size()));
			}
		});
	}

	private List<String> usualNames(EffectiveNode node, EffectiveNetwork network, boolean main) {
		String name = cluster.hostNames().name(node, network).value();
		return main ? cluster.hostNames().clusterNames(node, network).stream().map(Effective::value).toList() : List.of(name);
	}

	private List<String> patterns(EffectiveNode node, List<String> names) {
		return names.stream().map(n -> n.equals(node.hostName().value()) ? "{host}" : n.replaceFirst("\\b" + Pattern.quote(baseName(node)), "{name}"))
				.map(n -> n.contains("{") ? n : n.replaceFirst("\\b" + Pattern.quote(HostNames.shortUname(node)), "{uname}")).toList();
	}

	private String baseName(EffectiveNode node) {
		return cluster.hostNames().baseName(node).value();
	}

	private Statement statement(Address address, List<String> names) {
		String name = names.getFirst();
		Optional<EffectiveNode> managed = cluster.nodes().stream().filter(n -> name.equals(baseName(n) + ".ipmi") && cluster.hardware().bmc(n).isEmpty()).findFirst();
		if (managed.isPresent() && !address.isIpv6()) {
			Bmc bmc = MAKE.createBmc();
			bmc.setAddress(address);
			return Insertions.put(managed.get().design(), bmc);
		}
		boolean namedLikeHardware = !address.isIpv6() && names.equals(Stream.of(name, cluster.hostNames().fullName(design, name).value()).distinct().toList());
		if (namedLikeHardware && isPdu(names)) {
			Pdu pdu = MAKE.createPdu();
			pdu.setName(name);
			pdu.setAddress(address);
			return Insertions.put(design, pdu);
		}
		if (namedLikeHardware && name.matches("(?i)(?:.*-)?(?:switch|sw(?![a-z])).*")) {
			Switch made = MAKE.createSwitch();
			made.setName(name);
			made.setAddress(address);
			return Insertions.put(design, made);
		}
		Host host = MAKE.createHost();
		host.setName(name);
		host.setAddress(address);
		host.getAliases().addAll(names.subList(1, names.size()));
		return Insertions.put(design, host);
	}

	/** Named like one, or the target of a fence agent for power switches. */
	private boolean isPdu(List<String> names) {
		return names.getFirst().matches("(?i)(?:.*-)?pdu.*") || Statements.all(design, FenceDevice.class).stream()
				.filter(d -> String.valueOf(d.getAgent()).matches("fence_(?:apc|wti|eaton|ipdu|eps|baytech).*"))
				.anyMatch(d -> Settings.text(d, "ipaddr").filter(i -> names.contains(i.value())).isPresent());
	}

	/** Whatever the statements do not generate stays as raw lines; the resolver merges the lines of one address. */
	private void keepTheRest() {
		FoundHosts made = FoundHosts.of(new Hosts().compared(draft.effective()).getFirst().content().text());
		Set<String> titles = made.comments().values().stream().flatMap(List::stream).collect(Collectors.toSet());
		RawLines raw = new RawLines(draft, Hosts.PATH, List.copyOf(files.keySet()));
		files.forEach((file, hosts) -> {
			hosts.names().forEach((address, names) -> {
				Set<String> generated = Set.copyOf(made.names().getOrDefault(address, List.of()));
				List<String> missing = names.stream().filter(n -> !generated.contains(n)).toList();
				List<String> comments = hosts.comments().getOrDefault(address, List.of()).stream().filter(c -> !titles.contains(c)).toList();
				Optional<Statement> owner = Optional.ofNullable(owners.get(address)).or(() -> design.getStatements().stream().filter(s -> missing.isEmpty()).findFirst());
				owner.ifPresentOrElse(o -> comment(o, comments), () -> comments.forEach(c -> raw.add(file, "# " + c)));
				if (!missing.isEmpty()) {
					raw.add(file, address + "\t" + String.join(" ", missing));
					noteDisagreement(file, address, names);
				}
			});
			hosts.rest().forEach(l -> raw.add(file, l));
		});
		raw.keep();
	}

	private void comment(Statement owner, List<String> comments) {
		Set<String> known = Set.copyOf(draft.comments(owner));
		draft.comment(owner, comments.stream().filter(c -> !known.contains(c)).toList());
	}

	private void noteDisagreement(FoundFile file, String address, List<String> names) {
		files.entrySet().stream().filter(e -> !names.equals(e.getValue().names().get(address))).findFirst().ifPresent(other -> draft.note(file, 0, 0,
				ImportNote.Kind.CONTRADICTED, address + " is " + String.join(" ", names) + " here but "
						+ String.join(" ", other.getValue().names().getOrDefault(address, List.of("missing"))) + " in " + other.getKey().name() + "; each node keeps its names"));
	}
}
