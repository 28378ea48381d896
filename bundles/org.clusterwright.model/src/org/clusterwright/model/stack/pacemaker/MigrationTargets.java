package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.connections.PeerPorts;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** Where the finished CIB has a guest migrate to, by VirtualDomain_migrate_to in resource-agents 4.12. */
public record MigrationTargets(String suffix, Optional<String> uriHost, boolean isTunnelled) {
	private static final Pattern URI_HOST = Pattern.compile("(?:^|--migrateuri=)tcp:(?://)?([^\\s:/]+)");

	/** Those of the guests that may migrate live, each once. */
	public static Set<MigrationTargets> in(ResourceGraph graph) {
		Set<MigrationTargets> found = new LinkedHashSet<>();
		for (CibResource resource : graph.resources()) {
			if (resource.agent().endsWith(":VirtualDomain")
					&& resource.meta("allow-migrate").filter(CibResource::isTrue).isPresent()) {
				found.add(of(resource));
			}
		}
		return found;
	}

	static void admit(EffectiveCluster cluster, PeerPorts ports) {
		for (MigrationTargets targets : in(CibTree.graph(cluster))) {
			ports.admitLogin(targets::login);
			if (!targets.isTunnelled) {
				ports.admitMigration(targets::data);
			}
		}
	}

	private static MigrationTargets of(CibResource guest) {
		String options = guest.parameter("migrate_options").orElse("");
		Matcher host = URI_HOST.matcher(guest.parameter("migrateuri").orElse(options));
		return new MigrationTargets(guest.parameter("migration_network_suffix").orElse(""),
				host.find() ? Optional.of(host.group(1)) : Optional.empty(),
				List.of(options.split("\\s+")).contains("--tunnelled"));
	}

	/** The suffix goes after the first label of the node's name. */
	static String withSuffix(String name, String suffix) {
		int dot = name.indexOf('.');
		return dot < 0 ? name + suffix : name.substring(0, dot) + suffix + name.substring(dot);
	}

	/** The name at which libvirt logs in. */
	public Effective<String> login(EffectiveNode node) {
		return node.uname().map(name -> withSuffix(name, suffix));
	}

	/** Without a URI from the agent, libvirt on the target offers its own host name. */
	public Effective<String> data(EffectiveNode node) {
		if (uriHost.isPresent()) {
			return login(node).map(name -> uriHost.get().replace("%n", name));
		}
		return suffix.isEmpty() ? node.systemName() : login(node);
	}
}
