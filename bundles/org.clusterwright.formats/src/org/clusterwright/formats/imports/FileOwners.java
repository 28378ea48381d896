package org.clusterwright.formats.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.nodenames.MachineNames;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.netplan.NetplanText;

/** Works out which node each file belongs to. The files of one machine stay together. */
public final class FileOwners {
	private static final String NAME = "([A-Za-z0-9][A-Za-z0-9._-]{0,252})";
	private static final Pattern HOSTNAME = Pattern.compile("(?m)^[ \\t]*+HOSTNAME=[\"']?" + NAME);
	private static final Pattern ONLY_NAME = Pattern.compile("\\A" + NAME + "\\s*+\\z");
	private static final Pattern ADDRESS = Pattern.compile("(?m)^[ \\t]*+(?:(?:IPADDR|address)[0-9]*+=[\"']?|address[ \\t]++)([0-9.]{7,15})");

	private static final Pattern COROSYNC_NODE = Pattern.compile("(?m)^\\h*+node\\h*+\\{([^{}]*+)}");
	private static final Pattern COROSYNC_VALUE = Pattern.compile("(?m)^\\h*+(?:name|ring[0-7]_addr)\\h*+:\\h*+(\\S+)");

	private final List<EffectiveNode> nodes;
	/** Of each node in a corosync.conf, its name and addresses. */
	private final List<List<String>> listed;
	private final List<FoundFile> files;

	private FileOwners(List<EffectiveNode> nodes, List<List<String>> listed, List<FoundFile> files) {
		this.nodes = nodes;
		this.listed = listed;
		this.files = files;
	}

	/** Whether a file is needed only because it holds the machine's name. */
	public static boolean namesTheMachine(String path) {
		return path.matches("/(?:etc|sos_commands/(?:general|host))/hostname");
	}

	/** The files, each with its node where that can be told. Machines that the draft does not know keep their own names. */
	public static List<FoundFile> assign(List<FoundFile> files, DesignDraft draft) {
		List<EffectiveNode> nodes = draft.effective().nodes();
		List<List<String>> listed = files.stream().map(FoundFile::text).filter(text -> text.contains("nodelist")).distinct().flatMap(text -> COROSYNC_NODE.matcher(text).results())
				.map(node -> COROSYNC_VALUE.matcher(node.group(1)).results().map(value -> value.group(1)).toList())
				.collect(Collectors.toCollection(ArrayList::new));
		for (EffectiveNode node : nodes) {
			listed.add(Stream.concat(Stream.of(node.hostName().value()), draft.linkAddresses(node.design()).stream())
					.toList());
		}
		Map<String, List<FoundFile>> machines = files.stream().collect(Collectors.groupingBy(FileOwners::machine));
		boolean several = machines.values().stream().filter(m -> !new FileOwners(nodes, listed, m).addresses().isEmpty()).count() > 1;
		Map<String, Optional<String>> owners = new HashMap<>();
		machines.forEach((machine, own) -> owners.put(machine, new FileOwners(nodes, listed, own).owner(several)));
		return files.stream().map(f -> f.withNode(owners.get(machine(f)))).toList();
	}

	private static String machine(FoundFile file) {
		return file.node().map(n -> n + "=").orElse(file.root());
	}

	private Optional<String> owner(boolean oneOfSeveral) {
		Optional<String> given = files.getFirst().node();
		if (given.isPresent()) {
			return given.flatMap(this::called).or(this::byAddress).or(() -> given.flatMap(this::byAlias)).or(() -> given);
		}
		Optional<String> hostName = hostName();
		return hostName.flatMap(this::called).or(this::byAddress).or(this::byFolder)
				.or(() -> hostName.flatMap(this::byAlias)).or(() -> hostName.flatMap(this::byPrefix))
				.or(() -> hostName.map(FileOwners::firstLabel)).or(() -> oneOfSeveral && !addresses().isEmpty() ? folderName() : Optional.empty());
	}

	private Optional<String> hostName() {
		return Stream.concat(values(f -> namesTheMachine(f.path()), ONLY_NAME), values(f -> f.fileName().equals("network"), HOSTNAME))
				.filter(n -> !firstLabel(n).equals("localhost")).findFirst();
	}

	private Set<String> addresses() {
		return Stream.concat(values(f -> f.path().matches(".*(?:/ifcfg-[^/]*|\\.nmconnection|/interfaces(?:\\.d/.*)?)"), ADDRESS),
				files.stream().filter(f -> f.path().endsWith(".yaml")).flatMap(f -> NetplanText.ofFile(f.text()).entries().stream())
						.filter(e -> e.key().equals("addresses")).flatMap(e -> e.value().text().stream()).map(a -> a.replaceFirst("/.*", "")))
				.filter(a -> !a.startsWith("127.")).collect(Collectors.toSet());
	}

	private Stream<String> values(Predicate<FoundFile> in, Pattern pattern) {
		return files.stream().filter(in).flatMap(f -> pattern.matcher(f.text()).results()).map(m -> m.group(1));
	}

	private Optional<String> called(String name) {
		return only(n -> n.equalsIgnoreCase(name)).or(() -> only(n -> firstLabel(n).equalsIgnoreCase(firstLabel(name))));
	}

	/** Clusters often know a node by the name of its private address, which is not its host name. */
	private Optional<String> byAddress() {
		Set<String> addresses = addresses();
		Set<String> names = new HashSet<>(addresses);
		files.stream().filter(f -> f.fileName().equals("hosts")).flatMap(f -> f.text().lines()).map(l -> List.of(l.split("#", 2)[0].strip().split("\\s+")))
				.filter(words -> addresses.contains(words.getFirst())).forEach(names::addAll);
		listed.stream().filter(words -> words.stream().anyMatch(addresses::contains)).forEach(names::addAll);
		return only(names::contains);
	}

	/** The innermost folder that names one node, such as {@code sosreport-an-node01-2012}. */
	private Optional<String> byFolder() {
		return folders().flatMap(folder -> called(folder).or(() -> only(n -> hasWord(folder, firstLabel(n)))).stream()).findFirst();
	}

	/** The node {@code db1-priv} for the host {@code db1}. */
	private Optional<String> byPrefix(String hostName) {
		return only(n -> n.startsWith(firstLabel(hostName) + "-"))
				.or(() -> only(n -> MachineNames.areAlike(n, hostName) && n.length() > firstLabel(hostName).length()));
	}

	private Optional<String> byAlias(String hostName) {
		Set<String> names = MachineNames.withAliases(List.of(hostName),
				files.stream().filter(f -> f.fileName().equals("hosts")).map(FoundFile::text).toList());
		listed.stream().filter(words -> !Collections.disjoint(words, names)).toList().forEach(names::addAll);
		return only(names::contains);
	}

	private Optional<String> folderName() {
		return folders().filter(f -> !f.equals("etc") && f.matches(NAME)).findFirst().map(FileOwners::firstLabel);
	}

	private Stream<String> folders() {
		return List.of(files.getFirst().root().split("/")).reversed().stream();
	}

	private Optional<String> only(Predicate<String> hostName) {
		List<EffectiveNode> found = nodes.stream().filter(n -> hostName.test(n.hostName().value())).toList();
		return found.size() == 1 ? Optional.of(found.getFirst().name().value()) : Optional.empty();
	}

	private static boolean hasWord(String text, String word) {
		return text.contains(word) && Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(word) + "(?![A-Za-z0-9])").matcher(text).find();
	}

	/** An address has no labels and stays whole. */
	private static String firstLabel(String name) {
		return name.chars().allMatch(c -> c == '.' || Character.isDigit(c)) ? name : name.split("\\.", 2)[0];
	}
}
