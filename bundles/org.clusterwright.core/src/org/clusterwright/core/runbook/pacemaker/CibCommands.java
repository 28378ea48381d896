package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.RunbookCluster.lines;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.config.ConfigElement;

/** The chapter that builds the CIB with one command-line tool. Anything beyond the common syntax, such as rules and sets, goes through cibadmin as XML. */
final class CibCommands {
	static final String FILE = "new.xml";
	private static final String CIBADMIN = "CIB_file=" + FILE + " cibadmin ";
	private static final String SET_PASSWORD = "set_password() { systemd-ask-password \"$1:\" | sed -e 's/&/\\&amp;/g; s/</\\&lt;/g; s/\"/\\&quot;/g' "
			+ "-e \"s|.*|<nvpair id='$1' value=\\\"&\\\"/>|\" | " + CIBADMIN + "--modify --xml-pipe; }";
	/** The attributes and children that the syntaxes can write, by element. */
	private static final Map<String, Set<String>> PLAIN = Map.ofEntries(
			Map.entry("primitive", Set.of("class", "provider", "type", "instance_attributes", "meta_attributes", "operations")),
			Map.entry("group", Set.of("primitive", "meta_attributes")),
			Map.entry("clone", Set.of("primitive", "group", "meta_attributes")),
			Map.entry("operations", Set.of("op")),
			Map.entry("op", Set.of("name", "interval", "timeout", "role", "on-fail", "start-delay")),
			Map.entry("instance_attributes", Set.of("nvpair")),
			Map.entry("meta_attributes", Set.of("nvpair")),
			Map.entry("cluster_property_set", Set.of("nvpair")),
			Map.entry("nvpair", Set.of("name", "value")),
			Map.entry("fencing-topology", Set.of("fencing-level")),
			Map.entry("fencing-level", Set.of("index", "target", "devices")),
			Map.entry("rsc_location", Set.of("rsc", "node", "score", "resource-discovery")),
			Map.entry("rsc_order", Set.of("first", "first-action", "then", "then-action", "kind", "symmetrical")),
			Map.entry("rsc_colocation", Set.of("rsc", "rsc-role", "with-rsc", "with-rsc-role", "score")));

	private final CibSyntax syntax;
	/** The IDs of the pairs that wait for a password. */
	private final List<String> passwords = new ArrayList<>();

	CibCommands(CibSyntax syntax) {
		this.syntax = syntax;
	}

	static String title(CibSyntax syntax) {
		return "Reference: cib.xml as " + syntax.name() + " commands";
	}

	void write(ConfigElement cib, DocumentBuilder out) {
		out.chapter(title(syntax));
		out.text("These commands build the same configuration as " + RunbookCluster.script(Procedure.LOAD_CIB) + ". Read them to see what it does, or run them instead for the first build. "
				+ "They work on a file; only the last one changes the cluster.");
		out.run("Start with an empty configuration. On any node:", "(umask 077; cibadmin --query > " + FILE + ")\n" + CIBADMIN
				+ "--delete-all --force --xpath '//resources/* | //constraints/* | //fencing-topology | //rsc_defaults | //status/*'");
		for (ConfigElement section : cib.child("configuration").orElseThrow().children()) {
			switch (section.tag()) {
				case "nodes" -> out.run("Node attributes:", lines(section.children().stream().filter(n -> !n.children().isEmpty()).map(n -> xml("nodes", n)).toList()));
				case "crm_config" -> out.run("Cluster properties:", options(section));
				case "rsc_defaults", "op_defaults" -> out.run("Defaults:", options(section));
				case "resources" -> section.children().forEach(r -> out.run(RichText.value(r.id()) + ":", isPlain(r) ? resource(r) : xml("resources", r)));
				case "constraints" -> out.run("Constraints:", lines(section.children().stream().map(this::constraint).toList()));
				case "fencing-topology" -> out.run("Fencing levels:", isPlain(section) ? lines(syntax.levels(section.children())) : xml("configuration", section));
				default -> out.run(RichText.value(section.tag()) + ":", xml("configuration", section));
			}
		}
		if (!passwords.isEmpty()) {
			out.run("Replace each `" + CibWords.NO_PASSWORD + "`. This prompts for the passwords, which keeps them out of `ps` and the shell history:",
					SET_PASSWORD + "\n" + passwords.stream().map(id -> "set_password " + quote(id)).collect(Collectors.joining(" && ")));
		}
		out.run("Load it in one step:", "cibadmin --replace --scope configuration --xml-file " + FILE + " && rm " + FILE);
	}

	private static boolean isPlain(ConfigElement element) {
		return element.all().allMatch(e -> PLAIN.containsKey(e.tag()) && Stream.concat(e.attributes().keySet().stream(), e.children().stream().map(ConfigElement::tag))
				.allMatch(part -> part.equals("id") || PLAIN.get(e.tag()).contains(part)));
	}

	private String options(ConfigElement section) {
		if (!section.children().stream().allMatch(CibCommands::isPlain) || section.all().anyMatch(CibWords::isPassword)) {
			return xml("configuration", section);
		}
		// Pacemaker takes the cluster's name from corosync, and pcs refuses to set it.
		String pairs = section.all().filter(e -> e.value("name").filter(n -> !n.equals("cluster-name")).isPresent()).map(CibWords::pair).collect(Collectors.joining());
		return pairs.isEmpty() ? "" : syntax.options(section.tag(), pairs);
	}

	private String resource(ConfigElement resource) {
		for (ConfigElement set : resource.children()) {
			// Both tools name a pair this way, whatever its ID is in cib.xml.
			set.children().stream().filter(CibWords::isPassword).forEach(p -> passwords.add(resource.id() + "-" + set.tag() + "-" + p.value("name").orElse("")));
		}
		return CibWords.members(resource).stream().map(this::resource).collect(Collectors.joining()) + lines(syntax.resource(resource));
	}

	private String constraint(ConfigElement constraint) {
		return switch (isPlain(constraint) ? constraint.tag() : "") {
			case "rsc_location" -> syntax.location(constraint);
			case "rsc_order" -> syntax.order(constraint);
			case "rsc_colocation" -> syntax.colocation(constraint);
			default -> xml("constraints", constraint);
		};
	}

	private String xml(String scope, ConfigElement element) {
		element.all().filter(CibWords::isPassword).forEach(p -> passwords.add(p.id()));
		return CIBADMIN + "--modify --allow-create --scope " + scope + " --xml-text " + quote(CibWords.xml(element));
	}
}
