package org.clusterwright.formats.cib;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.catalog.AgentSection;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** Asks a node about the agents that its CIB uses, and keeps what the catalog lacks in the design's agents section. */
public final class AgentMetadata implements ImportableFormat {
	private static final String PATH = "/sos_commands/pacemaker/agent-metadata";
	private static final String HEAD = "===== ";
	/**
	 * crm_resource has --show-metadata in Pacemaker 1.1.23, 2.1 and 3.0, and needs no running cluster for it. Each
	 * stage of the pipeline asks one agent, so that they run side by side and their answers do not mix.
	 */
	private static final String SCRIPT = """
			limit=; command -v timeout > /dev/null && limit='timeout -s KILL 6'
			ask() {
				[ $# -gt 0 ] || return 0
				(shift; ask "$@") | {
					text=$($limit crm_resource --show-metadata "$1" < /dev/null | head -c 200000)
					cat; printf '\\n===== %s\\n%s\\n' "$1" "$text"
				}
			}
			ask $({ $limit cibadmin --query --scope resources || cat /var/lib/pacemaker/cib/cib.xml; } |
				tr '\\n<' ' \\n' | awk '
				function get(name) {
					return match($0, "[ \\t]" name "=\\"[^\\"]*") ? \\
						substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
				}
				/^(primitive|template)[ \\t]/ {
					print get("class") ":" (get("class") == "ocf" ? get("provider") ":" : "") get("type")
				}' | grep -Ex '(ocf:[[:alnum:]_.+-]+:|stonith:([[:alnum:]]+/)?)[[:alnum:]_.+-]+' | sort -u | head -n 64)
			""";

	@Override
	public String id() {
		return "agent-metadata";
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.command(PATH, SCRIPT));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) && file.text().contains("<resource-agent");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return List.of();
	}

	/** Which agents matter is known once the CIB has been read. */
	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		EffectiveCluster cluster = draft.effective();
		SortedMap<String, Set<String>> used = new TreeMap<>();
		CibTree.graph(cluster).resources().forEach(resource -> used
				.computeIfAbsent(resource.agent(), _ -> new HashSet<>()).addAll(resource.parameters().keySet()));
		Map<String, AgentDescription> described = new TreeMap<>();
		for (FoundFile file : files) {
			for (String answer : ("\n" + file.text()).split("\n" + HEAD)) {
				String agent = answer.lines().findFirst().orElse("");
				if (used.containsKey(agent) && !described.containsKey(agent) && draft.isParameterName(agent)) {
					AgentDescription.read(agent, answer).ifPresent(found -> described.put(agent, found));
				}
			}
		}
		described.forEach((agent, description) -> keep(draft, agent, listed(cluster, agent).map(known -> {
			used.get(agent).removeAll(known);
			return description.parameters(used.get(agent));
		}).orElseGet(description::entries)));
	}

	/** The parameters that the catalog has; absent if it lacks the agent. */
	private static Optional<Set<String>> listed(EffectiveCluster cluster, String agent) {
		return AgentCatalog.of(agent).map(AgentCatalog.Agent::parameters).or(() -> cluster.catalog().fenceAgents()
				.of(agent.replaceFirst("^stonith:", "")).map(found -> found.parameters().keySet()));
	}

	private static void keep(DesignDraft draft, String agent, List<String> entries) {
		if (entries.isEmpty()) {
			return;
		}
		Section section = Parameters.section(draft.design(), AgentSection.NAME);
		if (section.getStatements().isEmpty()) {
			draft.design().getStatements().move(draft.design().getStatements().size() - 1, section);
			draft.comment(section, List.of("What the nodes say about their agents, for forms and checks. "
					+ "It does not reach the CIB."));
		}
		Parameters.set(section, agent, entries.stream().map(Parameters::text).toList());
	}
}
