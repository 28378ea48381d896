package org.clusterwright.model.data;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;

/** Where a service's databases keep their data if nothing says otherwise. A configuration of the user's own may. */
public final class PackagedDatabases {
	private static final List<String> PLACING = List.of("pgdata", "datadir", "config-file");
	private static final Pattern OPTION = Pattern.compile("-D|--datadir");
	private static final Pattern FILE = Pattern.compile("my\\.cnf|mysql|mariadb|postgresql");
	private static final Pattern SETTING = Pattern
			.compile("(?i)data.?dir|pgdata|include|ExecStart|EnvironmentFile|defaults.*file|(?-i:-D)");

	private PackagedDatabases() {
	}

	public static List<Effective<String>> of(EffectiveCluster cluster, EffectiveService service) {
		Conventions conventions = cluster.stack().conventions();
		String postgres = conventions.postgresql().parameters().getOrDefault("pgdata",
				conventions.postgresql().directory() + "/data");
		Map<String, String> usual = Map.of("postgresql", postgres, conventions.mariadb().name(),
				conventions.mariadb().directory());
		List<Effective<String>> found = cluster.servicePrograms().of(service).stream()
				.filter(use -> usual.containsKey(use.program().script()))
				.map(use -> new Effective<>(usual.get(use.program().script()), use.origin())).toList();
		return found.isEmpty() || mayBeElsewhere(cluster, service) ? List.of() : found;
	}

	/** Whether a parameter or a file of the design may put the data elsewhere. */
	public static boolean mayBeElsewhere(EffectiveCluster cluster, EffectiveService service) {
		return service.all().stream().flatMap(used -> cluster.services().definition(used).parameters().stream())
				.anyMatch(PackagedDatabases::places)
				|| Statements.all(cluster.design(), Raw.class).stream().anyMatch(PackagedDatabases::places);
	}

	/** A file outside /etc may lie among the data. One that only tunes the server moves nothing. */
	private static boolean places(Raw raw) {
		String path = String.valueOf(raw.getPath());
		return FILE.matcher(path).find()
				&& (!path.startsWith("/etc/") || raw.getText() == null || SETTING.matcher(raw.getText()).find());
	}

	private static boolean places(Parameter parameter) {
		return PLACING.contains(parameter.key())
				|| parameter.key().endsWith("-options") && OPTION.matcher(parameter.value().value()).find();
	}
}
