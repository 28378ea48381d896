package org.clusterwright.formats.setup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.PafDatabase;

/** A step script for each database under PAF, which makes its primary and its standbys. */
public final class PafSteps implements NativeFormat {
	/** Where the agent looks unless it has the parameter {@code pgdata}. */
	public static final String USUAL_PGDATA = "/var/lib/pgsql/data";

	private static final List<String> HELP = """
			Makes this node's database the first primary, or a standby.
			  survey    prints what this node has, and what stands in the way
			  primary   creates the database unless it exists, and starts it for the standbys to copy
			  standby   copies the primary, and tries the copy. It refuses if this node has tables of its own.
			  stop      stops what "primary" has started, so that the cluster can take over
			  update    gives a database that was set up here the design's address, port, clients and kind of commits
			  rebuild   copies the primary, unless this node is ahead. The old data is moved aside, never deleted.
			  share     on the primary, puts its configuration where the next new standby gets it
			  show-password, save-password   print the password for replication, or read it from standard input
			""".lines().toList();
	/** The agent's own defaults. */
	private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of("bindir", "/usr/bin",
			"pghost", "/var/run/postgresql", "pgport", "5432", "start_opts", "", "system_user", "postgres"));

	/** Without an address, the standbys would not know where the primary is. */
	public static List<PafDatabase> databases(EffectiveCluster cluster) {
		return !cluster.stack().name().hasSystem() ? List.of()
				: PafDatabase.all(cluster).stream().filter(database -> database.address().isPresent()).toList();
	}

	/** @param mode one of those that the script's head lists */
	public static String call(PafDatabase database, String mode) {
		return "sh steps/" + name(database) + " " + mode;
	}

	/** What the mode {@code survey} does, for a node that has no bundle. */
	public static String survey(PafDatabase database) {
		StringBuilder script = new StringBuilder("export LC_ALL=C PATH=\"$PATH:/sbin:/usr/sbin\"\n");
		parameters(database).forEach((name, value) -> script.append(name + "=" + ShellWords.quote(value) + "\n"));
		return script + CopyFilesStep.body("paf-survey.sh") + "survey\n";
	}

	/** As addresses in pg_hba.conf. Without clients, everybody is one, as for the firewall. */
	public static List<String> clients(EffectiveCluster cluster, PafDatabase database) {
		List<String> clients = cluster.services().all().stream()
				.filter(one -> cluster.stack().resourceIds(cluster, one).contains(database.primitive().top().id()))
				.flatMap(service -> service.clients().stream())
				.map(client -> String.valueOf(ValueType.Subnet.read(client.value()))).distinct().toList();
		return clients.isEmpty() ? List.of("all") : clients;
	}

	/** How many standbys each commit waits for. */
	public static int synchronousStandbys(EffectiveCluster cluster, PafDatabase database) {
		return ReplicatedDatabase.all(cluster).stream().filter(one -> one.primitive() == database.primitive())
				.mapToInt(ReplicatedDatabase::synchronousStandbys).findFirst().orElse(0);
	}

	/** It is the same on all nodes, so it holds for whichever is promoted. A standby has its node's name. */
	private static String standbyNames(EffectiveCluster cluster, PafDatabase database) {
		return database.nodes().stream().map(node -> '"' + node.uname().value() + '"')
				.collect(Collectors.joining(", ", "ANY " + synchronousStandbys(cluster, database) + " (", ")"));
	}

	/** It asks the server for its settings, since the database's own may override the design's. */
	private static String synchronousTest(EffectiveCluster cluster, PafDatabase database) {
		Map<String, String> values = parameters(database);
		return "pg_setting() { runuser -u " + ShellWords.quote(values.get("system_user")) + " -- "
				+ ShellWords.quote(values.get("bindir") + "/postgres") + " -C \"$1\" -D "
				+ ShellWords.quote(database.pgdata()) + " 2> /dev/null; }; "
				// A node without the database has nothing to change. On any other, a query that fails proves nothing.
				+ "[ ! -e " + ShellWords.quote(database.pgdata() + "/postgresql.conf") + " ] || "
				+ "{ info=$(pg_setting primary_conninfo) && { ! echo \"$info\" | grep -q application_name= || "
				+ "{ pg_setting synchronous_standby_names | grep -qxF "
				+ ShellWords.quote(standbyNames(cluster, database))
				+ " && pg_setting synchronous_commit | grep -qvxE 'off|local'; }; }; }";
	}

	/** Follows a new address, port or kind of commits, and new clients where the access rules came from the design. */
	static BuildStep update(EffectiveCluster cluster, PafDatabase database) {
		String clients = ShellWords.quote("# clients: " + String.join(" ", clients(cluster, database)));
		String file = ShellWords.quote(database.pgdata() + "/paf.conf");
		String wanted = "host=" + database.address().orElseThrow() + " port="
				+ database.primitive().parameter("pgport").orElse(DEFAULTS.get("pgport")) + " ";
		String commits = synchronousStandbys(cluster, database) > 0 ? synchronousTest(cluster, database)
				: "! grep -qs '^synchronous' " + file;
		return new BuildStep(name(database).replaceAll("^46-|\\.sh$", ""), BuildStep.Phase.SYSTEM,
				BuildStep.Handling.RUN, database.nodes(), "The address of PostgreSQL's primary")
				.withText("After a change of the database's address, port, clients or `may-lose-writes`, tell its "
						+ "nodes. This does nothing on a new node.").withCommands(call(database, "update"))
				.withTest("{ [ ! -e " + file + " ] || { grep -qF " + ShellWords.quote(wanted) + " " + file
						+ " && ! grep '^# clients: ' " + file + " | grep -qvxF " + clients + "; }; } && { "
						+ commits + "; }");
	}

	private static String name(PafDatabase database) {
		return "46-paf-" + database.primitive().id().replaceAll("[^\\w.-]", "_") + ".sh";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return databases(cluster).stream()
				.flatMap(database -> database.nodes().stream().map(node -> script(cluster, database, node))).toList();
	}

	private static Map<String, String> parameters(PafDatabase database) {
		Map<String, String> values = new LinkedHashMap<>();
		DEFAULTS.forEach((name, usual) -> values.put(name, database.primitive().parameter(name).orElse(usual)));
		values.put("pgdata", database.pgdata());
		values.put("datadir", database.data().replaceFirst("(?<=.)/+$", ""));
		return values;
	}

	private static NativeFile script(EffectiveCluster cluster, PafDatabase database, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "ocf_heartbeat_pgsqlms(7)");
		StepScript script = StepScript.forNodes(Optional.of(node), List.of(node), fixed, HELP, "");
		Map<String, String> values = parameters(database);
		values.put("address", database.address().orElseThrow());
		values.put("peers", String.join(" ", database.nodes().stream().filter(other -> other != node)
				.map(other -> other.hostName().value()).toList()));
		values.put("clients", String.join(" ", clients(cluster, database)));
		values.put("own_name", node.uname().value());
		values.put("key", cluster.daemons().value("totem", "keyfile").orElseThrow().value());
		int standbys = synchronousStandbys(cluster, database);
		values.put("standbys", String.valueOf(standbys));
		List<String> parts = new ArrayList<>(List.of("paf-survey.sh", "paf-settings.sh", "paf-server.sh", "paf.sh"));
		if (standbys > 0) {
			values.put("standby_names", standbyNames(cluster, database));
			parts.add(1, "paf-synchronous.sh");
		}
		values.forEach((name, value) -> script.line(name + "=" + ShellWords.quote(value)));
		for (String part : parts) {
			script.out().put(fixed, CopyFilesStep.body(part));
		}
		return script.finish(name(database));
	}
}
