package org.clusterwright.core.editing.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.editing.edits.NewServerData;
import org.clusterwright.core.editing.start.DiskService;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** The servers that a new service is offered: the stack's usual ones that need no parameters. */
record ServerChoices(Cluster design) {
	/** Each with the words by which any other server shows that it may use the same directory. */
	private Map<Conventions.Server, String> servers() {
		Conventions usual = Stacks.of(design).conventions();
		Map<Conventions.Server, String> servers = new LinkedHashMap<>();
		servers.put(usual.apache(), "apache|httpd|nginx");
		servers.put(usual.mariadb(), "mysql|maria|galera");
		servers.put(usual.postgresql(), "pgsql|postgres");
		servers.keySet().removeIf(server -> !server.type().matches("systemd|script") || !server.parameters().isEmpty());
		return servers;
	}

	List<String> names() {
		return servers().keySet().stream().map(Conventions.Server::name).toList();
	}

	/** Those that need no disk. */
	List<String> withoutData() {
		return names().stream().filter(name -> !DataServers.isUnit(name)).toList();
	}

	/** Where a server keeps its data. Empty if a mount there might hide the files of something else. */
	Optional<String> freeDirectory(String name) {
		// An import may not know all that runs on the nodes.
		if (Stacks.effective(design).unmanaged().isEmpty()) {
			for (Map.Entry<Conventions.Server, String> server : servers().entrySet()) {
				String directory = server.getKey().directory();
				if (server.getKey().name().equals(name) && !isMentioned(directory, server.getValue())) {
					return Optional.of(directory);
				}
			}
			if (!names().contains(name)) {
				return dataDirectory(name).filter(directory -> !isMentioned(directory, Pattern.quote(name)));
			}
		}
		return Optional.empty();
	}

	/** What would stay behind without a disk. It tries the server in a copy of the design. */
	Optional<String> dataDirectory(String name) {
		Cluster copy = EcoreUtil.copy(design);
		try {
			return NewServerData.advisedMount(new DiskService(NextFree.first("service",
					NextFree.names(copy, Literals.SERVICE)), "", "", "", "", "", name).addWithoutDisk(copy));
		} catch (RefusedEdit badName) {
			// The edit itself says what is wrong with it.
			return Optional.empty();
		}
	}

	/** It goes by all of the design's texts, since a path can also be in an option or in raw text. */
	private boolean isMentioned(String directory, String words) {
		Pattern sign = Pattern.compile(Pattern.quote(directory) + "|" + words, Pattern.CASE_INSENSITIVE);
		for (EObject element : EcoreUtil2.eAllContentsAsList(design)) {
			for (EAttribute attribute : element.eClass().getEAllAttributes()) {
				String text = String.valueOf(element.eGet(attribute));
				if (sign.matcher(text).find() || text.length() > 1 && AgentNeeds.isWithin(directory, text)) {
					return true;
				}
			}
		}
		return false;
	}
}
