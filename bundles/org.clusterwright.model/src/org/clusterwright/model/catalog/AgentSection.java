package org.clusterwright.model.catalog;

import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;

/**
 * The section in which a design describes agents: {@code agents { AGENT "ENTRY", ... }}. No generated file depends on
 * it.
 */
public final class AgentSection {
	public static final String NAME = "agents";
	/** A parameter, an operation or neither, and then the help. Each of the three is a named group. */
	public static final Pattern ENTRY = Pattern.compile("(?:op (?<operation>[\\w-]+(?: [\\w-]+=[\\w.-]+){0,9})"
			+ "|(?<parameter>[\\w.-]+!?(?::[^=\\s]+)?(?:=.*?)?))?(?:(?:^| )# (?<help>.*))?");

	private AgentSection() {
	}

	public static boolean isSection(Block block) {
		return block instanceof Section section && NAME.equals(section.getName())
				&& section.eContainer() instanceof Cluster;
	}

	/** Absent unless the key is an agent's full name. */
	static Optional<SettingSpec> spec(String key) {
		return Optional.ofNullable(key).filter(agent -> agent.matches("ocf:[^:]+:[^:]+|stonith:[^:]+"))
				.map(agent -> SettingSpec.of(agent, new ValueType.Form(ENTRY.pattern(),
						"\"NAME[!][:TYPE][=DEFAULT] [# HELP]\", \"op ACTION timeout=TIME\" or \"# HELP\""),
						"What this agent takes, for forms, completion and checks. It does not reach the CIB",
						"crm_resource --show-metadata " + agent).many());
	}
}
