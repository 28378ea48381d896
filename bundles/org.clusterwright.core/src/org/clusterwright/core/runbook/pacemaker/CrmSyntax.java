package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.pacemaker.CibWords.word;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.model.config.ConfigElement;

/** crmsh 4.4 and 5. */
final class CrmSyntax implements CibSyntax {
	/** On each line rather than exported, so that later commands in the same shell still reach the cluster. */
	private static final String CRM = "CIB_file=" + CibCommands.FILE + " crm configure ";

	@Override
	public List<String> resource(ConfigElement resource) {
		boolean primitive = resource.tag().equals("primitive");
		return List.of(CRM + resource.tag() + " " + word(resource, "id") + " " + (primitive ? CibWords.agent(resource) : CibWords.memberIds(resource))
				+ CibWords.pairs(" params", resource, "instance_attributes") + CibWords.pairs(" meta", resource, "meta_attributes") + (primitive ? CibWords.operations(resource) : ""));
	}

	@Override
	public List<String> levels(List<ConfigElement> levels) {
		Map<String, String> targets = new LinkedHashMap<>();
		levels.stream().sorted(Comparator.comparing(l -> word(l, "index"))).forEach(l -> targets.merge(word(l, "target"), " " + word(l, "devices"), String::concat));
		return List.of(CRM + "fencing_topology" + targets.entrySet().stream().map(e -> " " + e.getKey() + ":" + e.getValue()).collect(Collectors.joining()));
	}

	@Override
	public String name() {
		return "crm";
	}

	@Override
	public String options(String section, String pairs) {
		// crmsh 5 refuses any other change to a CIB that has no fence device yet.
		return section.equals("crm_config") ? CRM.replace(" crm ", " crm --force ") + "property" + pairs : CRM + section + pairs;
	}

	@Override
	public String location(ConfigElement location) {
		return CRM + "location " + word(location, "id") + " " + word(location, "rsc") + location.value("resource-discovery").map(d -> " resource-discovery=" + quote(d)).orElse("")
				+ " " + word(location, "score").replace("INFINITY", "inf") + ": " + word(location, "node");
	}

	@Override
	public String order(ConfigElement order) {
		return CRM + "order " + word(order, "id") + order.value("kind").map(k -> " " + quote(k) + ":").orElse("") + qualified(order, "first", "-action")
				+ qualified(order, "then", "-action") + order.value("symmetrical").map(s -> " symmetrical=" + quote(s)).orElse("");
	}

	@Override
	public String colocation(ConfigElement colocation) {
		return CRM + "colocation " + word(colocation, "id") + " " + word(colocation, "score").replace("INFINITY", "inf") + ":" + qualified(colocation, "rsc", "-role")
				+ qualified(colocation, "with-rsc", "-role");
	}

	private static String qualified(ConfigElement constraint, String resource, String suffix) {
		return " " + word(constraint, resource) + constraint.value(resource + suffix).map(v -> ":" + quote(v)).orElse("");
	}
}
