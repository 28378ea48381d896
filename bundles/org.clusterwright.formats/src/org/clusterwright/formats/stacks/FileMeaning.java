package org.clusterwright.formats.stacks;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.corosync.CorosyncLayout;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.drbd.DrbdConf;
import org.clusterwright.formats.drbd.DrbdFileTree;
import org.clusterwright.formats.drbd.DrbdParser;
import org.clusterwright.formats.firewalls.FirewalldZones;
import org.clusterwright.formats.guests.LibvirtDomains;
import org.clusterwright.formats.hosts.HostsLayout;
import org.clusterwright.formats.ifcfg.Ifcfg;
import org.clusterwright.formats.ifcfg.IfcfgParser;
import org.clusterwright.formats.ifupdown.InterfacesFile;
import org.clusterwright.formats.ifupdown.InterfacesParser;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.formats.keyfiles.Keyfiles;
import org.clusterwright.formats.meaning.NftMeaning;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.formats.services.NfsConf;
import org.clusterwright.formats.systemd.LinkFiles;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanText;

/** Tells whether two versions of a file say the same to the program that reads it. */
public final class FileMeaning {
	private static final String COROSYNC_CONF = "/etc/corosync/corosync.conf";
	private static final String HOSTS = "/etc/hosts";
	/** Those in which the order of the settings means nothing. */
	private static final List<Kind> BY_FACTS = List.of(new Kind(new DrbdConf(), new DrbdParser()),
			new Kind(new InterfacesFile(), new InterfacesParser()), new Kind(new Keyfiles(), new IniParser()),
			new Kind(new Ifcfg(), new IfcfgParser()), new Kind(new LinkFiles(), new IniParser()),
			new Kind(new NfsConf(), new IniParser()), new Kind(new FirewalldZones(), new XmlParser()),
			new Kind(new LibvirtDomains(), new XmlParser()));
	/** Their lines count in order, but comments and spacing do not. */
	private static final String BY_LINES = "/etc/(nftables\\.conf|chrony.*\\.conf|(sysctl|modprobe|modules-load)\\.d/.*"
			+ "|hostname|dlm/dlm\\.conf)";

	/** @param reader finds the damage that the facts pass over */
	private record Kind(ImportableFormat format, NativeReader<?> reader) {
	}

	private FileMeaning() {
	}

	/**
	 * A file of a kind that is not understood is the same only byte for byte.
	 *
	 * @param wanted a placeholder in it stands for whatever value the other has there
	 */
	public static boolean isSame(String path, String found, String wanted) {
		if (found.equals(wanted)) {
			return true;
		} else if (path.equals(COROSYNC_CONF)) {
			return CorosyncLayout.edit(found, wanted).equals(found);
		} else if (path.matches(BY_LINES)) {
			return words(found).equals(words(wanted));
		}
		return facts(path, found).flatMap(own -> facts(path, wanted).filter(other -> haveSameFacts(own, other)))
				.isPresent();
	}

	/** What a version of a generated file says, by keys without layout or comments. Empty if it is not understood. */
	public static Optional<Map<String, String>> of(NativeFile file, String text) {
		String path = file.path().text();
		if (file.syntax() == NativeSyntax.XML) {
			return TreeMeaning.ofXml(text);
		} else if (path.equals(COROSYNC_CONF)) {
			return Optional.of(CorosyncParser.parse(text)).filter(parsed -> parsed.errors().isEmpty())
					.map(parsed -> TreeMeaning.facts(parsed.root()));
		} else if (path.equals("/etc/nftables.conf")) {
			return Optional.of(NftMeaning.facts(text));
		} else if (file.syntax() == NativeSyntax.DRBD
				&& new DrbdParser().read(text).tree().stream().anyMatch(FileMeaning::repeatsAnOption)) {
			return Optional.empty();
		}
		return facts(path, text);
	}

	private static Optional<Map<String, String>> facts(String path, String text) {
		if (path.startsWith(NetplanDevice.DIRECTORY + "/")) {
			return NetplanText.facts(text);
		}
		Optional<Map<String, List<String>>> facts = path.equals(HOSTS) ? Optional.of(lookups(text))
				: BY_FACTS.stream().filter(kind -> kind.format.wants(path)).findFirst()
						.filter(kind -> kind.reader.read(text).errors().isEmpty())
						.map(kind -> facts(kind.format, path, text));
		return facts.map(all -> all.keySet().stream()
				.collect(Collectors.toMap(key -> key, key -> String.join("\n", key.endsWith("BONDING_OPTS")
						? new TreeSet<>(List.of(all.get(key).getLast().split("\\s+"))) : all.get(key)))));
	}

	/** The facts have only the first. */
	private static boolean repeatsAnOption(DrbdFileTree piece) {
		Set<String> seen = new HashSet<>();
		return piece instanceof DrbdFileTree.Section section && (section.entries().stream().map(DrbdFileTree::key)
				.anyMatch(key -> !key.matches("host|include") && !seen.add(key))
				|| section.body().stream().anyMatch(FileMeaning::repeatsAnOption));
	}

	/** The settings of {@code wanted} in the layout of {@code own}. Empty if this kind of file is only replaced. */
	public static Optional<String> edit(String path, String own, String wanted) {
		return switch (path) {
			case COROSYNC_CONF -> Optional.of(CorosyncLayout.edit(own, wanted));
			case HOSTS -> Stream.of(own, HostsLayout.edit(own, wanted)).filter(text -> isSame(path, text, wanted))
					.findFirst();
			default -> Optional.empty();
		};
	}

	private static Map<String, List<String>> facts(ImportableFormat format, String path, String text) {
		List<NativeFact> facts = format.facts(path, text);
		// Without facts, it is not the kind of file that its path suggests.
		return facts.isEmpty() ? Map.of("", List.of(words(text).toString()))
				: facts.stream().collect(Collectors.toMap(NativeFact::key, fact -> List.of(fact.value()),
						FileMeaning::joined));
	}

	private static List<String> joined(List<String> first, List<String> second) {
		return Stream.concat(first.stream(), second.stream()).distinct().toList();
	}

	private static boolean haveSameFacts(Map<String, String> found, Map<String, String> wanted) {
		return found.keySet().equals(wanted.keySet()) && wanted.entrySet().stream().allMatch(
				fact -> fact.getValue().equals(found.get(fact.getKey()))
						|| Secrets.PLACEHOLDER.matcher(fact.getValue().replace("\"", "")).matches());
	}

	private static List<List<String>> words(String text) {
		return NativeLine.split(text).stream().map(NativeLine::key).filter(line -> !line.isEmpty())
				.map(line -> List.of(line.split("\\s+"))).toList();
	}

	/** A name leads to its addresses in their order, and an address to the first name on its first line. */
	private static Map<String, List<String>> lookups(String hosts) {
		Map<String, List<String>> answers = new HashMap<>();
		for (List<String> line : words(hosts.replaceAll("#.*", "").toLowerCase(Locale.ROOT))) {
			String address = line.getFirst();
			answers.putIfAbsent("address " + address, line.stream().skip(1).limit(1).toList());
			// The two versions of IP are looked up separately.
			line.stream().skip(1).forEach(name -> answers.merge(address.contains(":") + " " + name, List.of(address),
					FileMeaning::joined));
		}
		return answers;
	}
}
