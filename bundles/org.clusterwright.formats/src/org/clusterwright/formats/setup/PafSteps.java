package org.clusterwright.formats.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.PafDatabase;

/** A step script for each database under PAF, which makes its primary and its standbys. */
public final class PafSteps implements NativeFormat {
	/** The agent's own defaults. */
	private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of("bindir", "/usr/bin",
			"pghost", "/var/run/postgresql", "pgport", "5432", "start_opts", "", "system_user", "postgres"));

	@Override
	public String id() {
		return "paf";
	}

	/** Without an address, the standbys would not know where the primary is. */
	public static List<PafDatabase> databases(EffectiveCluster cluster) {
		return !cluster.stack().name().hasSystem() ? List.of()
				: PafDatabase.all(cluster).stream().filter(database -> database.address().isPresent()).toList();
	}

	/** @param mode {@code primary}, {@code standby}, {@code stop}, {@code update} or {@code rebuild} */
	public static String call(PafDatabase database, String mode) {
		return "sh steps/" + name(database) + " " + mode;
	}

	/** Keeps the standbys pointed at the primary when its address or port changes. */
	static BuildStep update(PafDatabase database) {
		String file = ShellWords.quote(database.pgdata() + "/paf.conf");
		String wanted = "host=" + database.address().orElseThrow() + " port="
				+ database.primitive().parameter("pgport").orElse(DEFAULTS.get("pgport")) + " ";
		return new BuildStep(name(database).replaceAll("^46-|\\.sh$", ""), BuildStep.Phase.SYSTEM,
				BuildStep.Handling.RUN, database.nodes(), "The address of PostgreSQL's primary")
				.withText("After a change of the database's address or port, tell the standbys. This does nothing "
						+ "on a new node.").withCommands(call(database, "update"))
				.withTest("[ ! -e " + file + " ] || grep -qF " + ShellWords.quote(wanted) + " " + file);
	}

	private static String name(PafDatabase database) {
		return "46-paf-" + database.primitive().id().replaceAll("[^\\w.-]", "_") + ".sh";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return databases(cluster).stream()
				.flatMap(database -> database.nodes().stream().map(node -> script(cluster, database, node))).toList();
	}

	private static NativeFile script(EffectiveCluster cluster, PafDatabase database, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "ocf_heartbeat_pgsqlms(7)");
		StepScript script = StepScript.forNodes(Optional.of(node), List.of(node), fixed,
				List.of("Makes this node's database the first primary, or a standby."), "");
		Map<String, String> values = new LinkedHashMap<>();
		DEFAULTS.forEach((name, usual) -> values.put(name, database.primitive().parameter(name).orElse(usual)));
		values.put("pgdata", database.pgdata());
		values.put("datadir", database.data().replaceFirst("(?<=.)/+$", ""));
		values.put("address", database.address().orElseThrow());
		values.put("first", database.nodes().getFirst().hostName().value());
		values.put("own_name", node.uname().value());
		values.put("key", cluster.daemons().value("totem", "keyfile").orElseThrow().value());
		values.forEach((name, value) -> script.line(name + "=" + ShellWords.quote(value)));
		script.out().put(fixed, CopyFilesStep.body("paf.sh"));
		return script.finish(name(database));
	}
}
