package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.config.ConfigElement;

/**
 * What one machine has answered, and what that says of its cluster.
 *
 * @param isRoot    whether it was read with root's permissions
 * @param addresses its own
 */
record ReadMachine(boolean isRoot, String uname, List<String> addresses, List<FoundFile> files) {
	private static final Pattern CIB_NODES = Pattern.compile("(?s)<nodes>.*?</nodes>");
	private static final Pattern CIB_NODE = Pattern.compile("<node\\s[^>]*+>");
	private static final Pattern CMAN_CLUSTER = Pattern.compile("<cluster\\s[^>]*+>");
	private static final Pattern CMAN_NODE = Pattern.compile("<clusternode\\s[^>]*+>");
	private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
	/** The names come from another machine, and go into the SSH configuration's patterns and file names. */
	private static final Pattern HOST = Pattern.compile("\\w[\\w.-]*|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
	private static final Pattern LOOPBACK = Pattern.compile("127\\..*|::1|localhost");
	private static final int MOST_LINKS = 8;

	/**
	 * A node as the cluster's configuration lists it.
	 *
	 * @param id        empty if it has none
	 * @param name      Pacemaker's, if it has one
	 * @param addresses or names, of its cluster links
	 */
	record Listed(String id, String name, List<String> addresses) {
		boolean isCalled(String other) {
			return Stream.concat(Stream.of(name), addresses.stream()).anyMatch(own -> own.equalsIgnoreCase(other)
					|| shortName(own).equalsIgnoreCase(other) || own.equalsIgnoreCase(shortName(other)));
		}
	}

	static String shortName(String name) {
		return name.matches("[0-9.]+") ? name : name.replaceFirst("\\..*", "");
	}

	/** Empty if the configuration has none. */
	Optional<String> clusterName() {
		return corosync().flatMap(root -> root.child("totem")).flatMap(totem -> totem.value("cluster_name"))
				.or(() -> cman(CMAN_CLUSTER).map(tag -> attribute(tag, "name")).findFirst());
	}

	/** None if the machine has no cluster. */
	List<Listed> members() {
		List<Listed> inCib = cib().stream().flatMap(text -> CIB_NODES.matcher(text).results().limit(1))
				.flatMap(nodes -> CIB_NODE.matcher(nodes.group()).results()).map(MatchResult::group)
				.filter(tag -> !attribute(tag, "type").equals("remote"))
				.map(tag -> new Listed(attribute(tag, "id"), attribute(tag, "uname"), List.of())).toList();
		List<Listed> members = new ArrayList<>(cman(CMAN_NODE)
				.map(tag -> new Listed(attribute(tag, "nodeid"), attribute(tag, "name"), List.of())).toList());
		if (members.isEmpty()) {
			corosync().flatMap(root -> root.child("nodelist")).stream().flatMap(list -> list.children("node").stream())
					.forEach(node -> members.add(listed(node, inCib)));
		}
		// Debian's package comes with a corosync.conf for one node on loopback.
		if (members.isEmpty() || members.size() == 1 && inCib.isEmpty()
				&& members.getFirst().addresses().stream().anyMatch(LOOPBACK.asMatchPredicate())) {
			members.clear();
			members.addAll(inCib);
		}
		return members.stream().filter(member -> HOST.matcher(member.name()).matches()).toList();
	}

	private static Listed listed(ConfigElement node, List<Listed> inCib) {
		String id = node.value("nodeid").orElse("");
		List<String> addresses = IntStream.range(0, MOST_LINKS).boxed()
				.flatMap(link -> node.value("ring" + link + "_addr").stream()).filter(HOST.asMatchPredicate()).toList();
		return new Listed(id, node.value("name")
				.or(() -> inCib.stream().filter(known -> known.id().equals(id)).map(Listed::name).findFirst())
				.or(() -> addresses.stream().findFirst()).orElse(""), addresses);
	}

	/** Which of the members this machine is: by its name, or else by its addresses. */
	Optional<Listed> among(List<Listed> members) {
		return members.stream().filter(member -> member.isCalled(uname)).findFirst().or(() -> members.stream()
				.filter(member -> !Collections.disjoint(addressesOf(member), addresses)).findFirst());
	}

	/** Where this machine knows a member to be: the address of its name first, then those of its cluster links. */
	List<String> addressesOf(Listed member) {
		List<List<String>> hosts = text("/etc/hosts").orElse("").lines()
				.map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+")))
				.filter(words -> HOST.matcher(words.getFirst()).matches()
						&& !LOOPBACK.matcher(words.getFirst()).matches()).toList();
		return Stream.concat(Stream.of(member.name()), member.addresses().stream()).map(name -> hosts.stream()
				.filter(words -> words.contains(name)).map(List::getFirst).findFirst().orElse(name)).distinct()
				.toList();
	}

	/** Whether the resources are known. */
	boolean hasResources() {
		return cib().isPresent() || cman(CMAN_CLUSTER).findAny().isPresent();
	}

	/** Whether a file that would list the members is there, but could not be read. */
	boolean hidesMembers() {
		return files.stream().anyMatch(
				file -> file.problem().isPresent() && file.path().matches("/etc/cluster/cluster.conf|.*/corosync.conf"))
				|| !isRoot && corosync().isPresent();
	}

	private Optional<String> text(String path) {
		return files.stream().filter(file -> file.path().equals(path) && !file.text().isBlank()).map(FoundFile::text)
				.findFirst();
	}

	private Optional<String> cib() {
		return text("/sos_commands/pacemaker/cib.xml").or(() -> text("/var/lib/pacemaker/cib/cib.xml"));
	}

	private Optional<ConfigElement> corosync() {
		return text(CorosyncConf.PATH.text()).map(text -> CorosyncParser.parse(text).root());
	}

	private Stream<String> cman(Pattern tag) {
		return text("/etc/cluster/cluster.conf").stream()
				.flatMap(text -> tag.matcher(COMMENT.matcher(text).replaceAll("")).results()).map(MatchResult::group);
	}

	private static String attribute(String tag, String name) {
		Matcher value = Pattern.compile("\\s" + name + "\\s*=\\s*([\"'])(.*?)\\1").matcher(tag);
		return value.find() ? XmlParser.value(value.group(2)) : "";
	}
}
