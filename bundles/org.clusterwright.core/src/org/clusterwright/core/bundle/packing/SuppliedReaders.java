package org.clusterwright.core.bundle.packing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.agents.NeededPath;
import org.clusterwright.model.agents.NeededPath.Use;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.stack.Stacks;

/** Tells which account reads each of the user's files, so that a private one gets the narrowest mode that works. */
public final class SuppliedReaders {
	/** As for a container, whose image chooses the account. */
	public static final String UNKNOWN = "?";
	private static final String ROOT = "root";

	private SuppliedReaders() {
	}

	/** The account for each path of a packing list, except for those that root reads. */
	public static Map<String, String> of(EffectiveCluster cluster) {
		Map<String, String> readers = new TreeMap<>();
		for (NeededPath needed : NeededPaths.of(cluster, Stacks.resources(cluster)).all()) {
			String account = account(cluster, needed);
			if (!account.equals(ROOT)) {
				readers.merge(needed.path().value(), account, (one, other) -> one.equals(other) ? one : UNKNOWN);
			}
		}
		return readers;
	}

	private static String account(EffectiveCluster cluster, NeededPath needed) {
		AgentNeeds server = needed.resource().needs();
		if (ContainerOptions.of(server).isPresent()) {
			// The engine reads the file of variables itself.
			return needed.use() == Use.FILE ? ROOT : UNKNOWN;
		}
		ServerFiles files = new ServerFiles(cluster, server);
		if (isNamedBy(needed, files, "EnvironmentFile")) {
			return ROOT;
		}
		String account = files.account().orElseGet(() -> switch (server.type().replaceFirst("@.*", "")) {
			case "nginx", "apache", "apache2", "httpd" -> ofWebServer(cluster, needed, files);
			case "haproxy" -> ROOT;
			default -> ofOtherUnit(files);
		});
		return account.matches("[A-Za-z_][\\w.-]*") ? account : UNKNOWN;
	}

	/** It reads its keys and settings as root. Its workers read the pages and the list of passwords. */
	private static String ofWebServer(EffectiveCluster cluster, NeededPath needed, ServerFiles files) {
		if (needed.use() != Use.DIRECTORY && !isNamedBy(needed, files, "auth_basic_user_file", "AuthUserFile")) {
			return ROOT;
		} else if (cluster.stack().packaging().format() == Packaging.Format.DEB) {
			return "www-data";
		} else if (!needed.resource().needs().type().startsWith("nginx")) {
			return "apache";
		}
		// The package's php-fpm runs as apache, also beside nginx.
		return needed.use() == Use.DIRECTORY && runsPhp(cluster) ? UNKNOWN : "nginx";
	}

	private static boolean runsPhp(EffectiveCluster cluster) {
		Stream<String> agents = Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(resource -> resource.isPrimitive()).map(resource -> resource.agent());
		return Stream.concat(agents, cluster.packages().stream().map(needed -> needed.name()))
				.anyMatch(name -> name.matches(".*php[\\d.]*-fpm.*"));
	}

	/** Only a whole unit shows that it has no account. A drop-in leaves that of the package's unit in force. */
	private static String ofOtherUnit(ServerFiles files) {
		boolean isWhole = files.values(List.of("ExecStart")).stream()
				.anyMatch(start -> fileOf(start).endsWith(".service"));
		return isWhole && files.values(List.of("DynamicUser")).isEmpty() ? ROOT : UNKNOWN;
	}

	private static String fileOf(Effective<String> setting) {
		return setting.origin().element() instanceof Raw raw ? String.valueOf(raw.getPath()) : "";
	}

	/** A setting may name the path from the server's own directory. */
	private static boolean isNamedBy(NeededPath needed, ServerFiles files, String... settings) {
		return files.values(List.of(settings)).stream()
				.anyMatch(value -> needed.path().value().endsWith(value.value().replace("'", "").strip()));
	}
}
