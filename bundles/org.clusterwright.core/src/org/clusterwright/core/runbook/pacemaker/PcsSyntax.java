package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.pacemaker.CibWords.word;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.config.ConfigElement;

/** pcs 0.11 and 0.12. */
final class PcsSyntax implements CibSyntax {
	private static final String PCS = "pcs -f " + CibCommands.FILE + " ";

	@Override
	public List<String> resource(ConfigElement resource) {
		String id = word(resource, "id");
		if (resource.tag().equals("primitive")) {
			String rest = CibWords.pairs("", resource, "instance_attributes") + CibWords.operations(resource) + CibWords.pairs(" meta", resource, "meta_attributes");
			return List.of(PCS + (word(resource, "class").equals("stonith") ? "stonith create " + id + " " + word(resource, "type") + rest
					: "resource create " + id + " " + CibWords.agent(resource) + rest + " --no-default-ops"));
		}
		String members = CibWords.memberIds(resource);
		String create = PCS + (resource.tag().equals("group") ? "resource group add " + id + " " + members : "resource clone " + members + " " + id);
		// A command of its own: the syntax of clone options changed within 0.11.
		String meta = CibWords.pairs(PCS + "resource meta " + id, resource, "meta_attributes");
		return meta.isEmpty() ? List.of(create) : List.of(create, meta);
	}

	@Override
	public String name() {
		return "pcs";
	}

	@Override
	public String options(String section, String pairs) {
		return PCS + switch (section) {
			case "rsc_defaults" -> "resource defaults update";
			case "op_defaults" -> "resource op defaults update";
			default -> "property set";
		} + pairs;
	}

	@Override
	public List<String> levels(List<ConfigElement> levels) {
		return levels.stream().map(l -> PCS + "stonith level add " + word(l, "index") + " " + word(l, "target") + " "
				+ Stream.of(l.value("devices").orElse("").split(",")).map(ShellWords::quote).collect(Collectors.joining(" "))).toList();
	}

	@Override
	public String location(ConfigElement location) {
		String score = word(location, "score");
		if (location.value("resource-discovery").isPresent()) {
			return PCS + "-- constraint location add " + word(location, "id") + " " + word(location, "rsc") + " " + word(location, "node") + " " + score
					+ " resource-discovery=" + word(location, "resource-discovery");
		}
		return PCS + "constraint location " + word(location, "rsc") + (score.startsWith("-") ? " avoids " : " prefers ") + word(location, "node") + "=" + score.replaceFirst("^[-+]", "");
	}

	@Override
	public String order(ConfigElement order) {
		return PCS + "constraint order " + before(order, "first-action") + word(order, "first") + " then " + before(order, "then-action") + word(order, "then")
				+ order.value("kind").map(k -> " kind=" + quote(k)).orElse("") + order.value("symmetrical").map(s -> " symmetrical=" + quote(s)).orElse("");
	}

	@Override
	public String colocation(ConfigElement colocation) {
		return PCS + "constraint colocation add " + before(colocation, "rsc-role") + word(colocation, "rsc") + " with " + before(colocation, "with-rsc-role")
				+ word(colocation, "with-rsc") + colocation.value("score").filter(s -> !s.equals("INFINITY")).map(s -> " score=" + quote(s)).orElse("");
	}

	private static String before(ConfigElement constraint, String attribute) {
		return constraint.value(attribute).map(v -> quote(v) + " ").orElse("");
	}
}
