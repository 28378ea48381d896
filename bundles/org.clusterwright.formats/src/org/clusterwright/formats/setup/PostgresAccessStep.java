package org.clusterwright.formats.setup;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PostgresAccess;

/** The step script that changes whom an existing PostgreSQL database admits. A first build does not run it. */
public final class PostgresAccessStep implements NativeFormat {
	public static final String NAME = "47-postgresql-access.sh";
	private static final List<String> HELP = """
			After a change of a service's clients, gives PostgreSQL the design's access rules. Other lines stay.
			  update    changes pg_hba.conf and listen_addresses, and reloads the server. It never restarts it.
			  reload    only reloads it, for a pg_hba.conf that is a generated file
			  remarks   prints what is left to you, and changes nothing
			""".lines().toList();

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!cluster.stack().name().hasSystem() || cluster.nodes().isEmpty() || cluster.services().all().stream()
				.allMatch(service -> PostgresAccess.ofServer(cluster, service).isEmpty())) {
			return List.of();
		}
		Origin fixed = new Origin.Default(cluster.design(), "PostgreSQL's manual, \"The pg_hba.conf File\"");
		StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed, HELP, "");
		script.out().put(fixed, CopyFilesStep.body("postgresql-access.sh"));
		return List.of(script.finish(NAME));
	}

	/** @param mode one of those that the script's head lists */
	public static String call(String mode, List<String> options) {
		return CopyFilesStep.command(NAME, mode, options.toArray(String[]::new));
	}
}
