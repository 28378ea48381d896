package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.model.config.ConfigElement;

/** How one command-line tool writes the CIB. The commands work on {@link CibCommands#FILE}. */
interface CibSyntax {
	String name();

	/** For {@code crm_config}, {@code rsc_defaults} or {@code op_defaults}; the pairs are shell words, each after a space. */
	String options(String section, String pairs);

	/** Creates one primitive, group or clone; its members exist already. */
	List<String> resource(ConfigElement resource);

	List<String> levels(List<ConfigElement> levels);

	String location(ConfigElement location);

	String order(ConfigElement order);

	String colocation(ConfigElement colocation);
}
