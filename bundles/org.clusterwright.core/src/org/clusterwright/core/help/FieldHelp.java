package org.clusterwright.core.help;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.editing.start.QuestionTexts;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.effective.Stack;

/** Help on a field of a form, by its id: {@code overview_post-join-delay} is a page and, mostly, a parameter of the catalogue. */
public final class FieldHelp {
	/** The blocks in which a page's fields are looked for, and the chapter that says more. */
	private record Page(String title, String chapter, Function<Stack, List<String>> blocks) {
		Page(String title, String chapter, String... blocks) {
			this(title, chapter, s -> List.of(blocks));
		}
	}

	private static final Map<String, Page> PAGES = Map.of(
			"overview", new Page("Overview", "stages", s -> sections("cluster", s, "")),
			"network", new Page("Nodes & Networks", "bare#Plan the networks", "node", "network", "bonds", "nic", "network.bridge", "switch", "pdu"),
			"fencing", new Page("Fencing", "quorum#Why fencing", "fencing", "fencedevice", "pdu"),
			"storage", new Page("Storage", "bare#Partition the disk", "disk", "partition", "raidarray"),
			"drbd", new Page("DRBD", "drbd", s -> Stream.concat(sections("drbd", s, "drbd.").stream(), Stream.of("drbdresource", "drbdpeer")).toList()),
			"volumes", new Page("LVM", "gfs2", "volumegroup", "logicalvolume", "lvm", "gfs"),
			"guests", new Page("Guests", "bare#The first guest", "guest"),
			"services", new Page("Services", "gfs2#One owner", s -> List.of("service", "vmservice", "failoverdomain", s.programs().services(), "guest")));
	private static final String WIZARD = "wizard_";
	/** Fields that are not parameters in the catalog. */
	private static final Map<String, String> WORDS = Map.ofEntries(
			Map.entry("address", "An IP address. Leave it empty to use the derived one, shown in gray: by default, the subnet address plus the node ID."),
			Map.entry("subnet", "A subnet in CIDR notation, such as 10.20.0.0/16, without host bits. Subnets must not overlap."),
			Map.entry("mac", "The NIC's MAC address, as shown by ip link. It keeps the NIC's name stable across reboots."),
			Map.entry("outlet", "The PDU outlet that powers the node. A wrong number fences another machine, so check the cabling and test it."),
			Map.entry("size", "The disk size: the sector count shown by fdisk -lu, or a size with a unit. Partitions are calculated to the exact sector."),
			Map.entry("rate", "The resync rate. Use about 30% of the measured disk or network throughput, whichever is lower."),
			Map.entry("gateway", "The network's gateway. Only the network that clients use should have one."),
			Map.entry("dns", "Up to three name servers. The cluster's own names are in /etc/hosts."));

	private FieldHelp() {
	}

	/** The sections in a block whose name is {@code prefix}, behind the block. */
	private static List<String> sections(String block, Stack stack, String prefix) {
		return Stream.concat(Stream.of(block), stack.catalog().sections(prefix).stream().map(s -> prefix + s)).toList();
	}

	private static Optional<String> words(Stack stack, String field) {
		return switch (field) {
			case "name" -> Optional.of("The element's name. A cluster name has at most " + stack.limits().clusterName()
					+ " characters and must be unique on the network. It is stored in every GFS2 file system, so choose it before you format.");
			case "version" -> Optional.of("The version of " + stack.configuration().name() + ". Increase it with every change: nodes only accept a file with a higher version.");
			default -> Optional.ofNullable(WORDS.get(field));
		};
	}

	/** Absent for ids that are not of a form. {@code own}: what the field itself says, with what it takes, its default and its source in lines of their own; empty where it says nothing. */
	public static Optional<HelpPage> of(Stack stack, String id, String own) {
		if (id.startsWith(WIZARD)) {
			return QuestionTexts.help(id.substring(WIZARD.length()).replace('_', '.'))
					.map(help -> HelpMarkup.page("field", List.of("# New design", "", HelpChapters.literal(help))));
		}
		int underscore = id.indexOf('_');
		Page page = underscore < 0 ? null : PAGES.get(id.substring(0, underscore));
		if (page == null) {
			return Optional.empty();
		}
		String field = id.substring(underscore + 1).replaceAll("_?[0-9]+(?=_|$)", "").replaceFirst(".*_", "");
		List<String> lines = new ArrayList<>();
		lines.add("# " + HelpChapters.literal(field.replace('-', ' ')));
		lines.add("*" + page.title() + "*");
		lines.add("");
		Set<SettingSpec> specs = new LinkedHashSet<>();
		if (own.isBlank()) {
			page.blocks().apply(stack).forEach(b -> stack.catalog().spec(b, field).ifPresent(specs::add));
		} else {
			own.lines().forEach(l -> lines.addAll(own(l)));
			lines.add("");
		}
		if (own.isBlank() && specs.isEmpty()) {
			words(stack, field).ifPresent(w -> lines.addAll(List.of(w, "")));
		}
		for (SettingSpec spec : specs) {
			lines.addAll(List.of(HelpChapters.literal(spec.doc()), ""));
			lines.add("- **Takes** " + HelpChapters.literal(spec.type().describe()) + (spec.list() ? "; separate multiple values with commas" : ""));
			spec.defaultText().ifPresent(d -> lines.add("- **Default** " + HelpChapters.literal(d)));
			lines.add("- **Source** " + HelpChapters.literal(spec.source()));
			lines.add("");
		}
		lines.add("Gray values are defaults or derived, and are not stored in the design. Type a value to override one; *Reset* removes it again. Every change can be undone.");
		lines.add("");
		lines.add("More: [" + (page.chapter().contains("#") ? page.chapter().substring(page.chapter().indexOf('#') + 1) : page.title()) + "](" + page.chapter() + ")");
		return Optional.of(HelpMarkup.page("field", lines));
	}

	private static List<String> own(String line) {
		for (String word : List.of("Takes ", "Default: ", "Source: ")) {
			if (line.startsWith(word)) {
				return List.of("- **" + word.replace(":", "").strip() + "** " + HelpChapters.literal(line.substring(word.length()).strip()));
			}
		}
		return List.of("", HelpChapters.literal(line), "");
	}
}
