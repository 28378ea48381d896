package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.StreamingScript;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.PostgresAccess;
import org.eclipse.emf.ecore.EObject;

/** PostgreSQL with a data directory on each node, kept in step by streaming replication or mounted over the one that the package created. */
record PostgresData(RunbookCluster site, DocumentBuilder out, EffectiveResource defined, List<EffectiveNode> nodes) {
	private static final String AS_POSTGRES = "runuser -u postgres -- ";

	static void write(RunbookCluster site, DocumentBuilder out) {
		for (PostgresData database : all(site, out)) {
			database.writeCreation();
			if (database.isReplicated()) {
				database.replicate();
				database.rejoin();
			}
		}
	}

	static List<NodeDatabase> databases(RunbookCluster site, EffectiveService service) {
		return all(site, new DocumentBuilder()).stream().filter(p -> p.isStartedBy(service))
				.map(p -> new PostgresData(site, new DocumentBuilder(), p.defined, p.nodes).database())
				.filter(database -> !database.steps().isEmpty()).toList();
	}

	private NodeDatabase database() {
		out.chapter(defined.name().value());
		writeCreation();
		List<RunbookStep> creation = steps();
		if (isReplicated()) {
			replicate();
		}
		return new NodeDatabase(mount().map(m -> m.point().value()), steps(), creation,
				Optional.of(streaming()).filter(_ -> isReplicated()), isReplicated() && withClients().isEmpty());
	}

	private List<RunbookStep> steps() {
		List<String> names = site.nodes().stream().map(n -> n.name().value()).toList();
		return RunbookSection.of(out.build("", ""), names).stream().flatMap(section -> section.steps().stream()).toList();
	}

	private StreamingScript streaming() {
		return new StreamingScript(value("repuser", "postgres"), value("pgdba", "postgres"), value("pgctl", "/usr/bin/pg_ctl"), data(),
				value("config-file", data() + "/postgresql.conf"), value("pgport", "5432"),
				site.cluster().daemons().value("totem", "keyfile").map(Effective::value).orElse(""));
	}

	private boolean isReplicated() {
		return value("rep-mode", "").matches("a?sync") && nodes.size() > 1;
	}

	private static List<PostgresData> all(RunbookCluster site, DocumentBuilder out) {
		Map<EObject, PostgresData> found = new LinkedHashMap<>();
		for (EffectiveService service : site.cluster().services().all()) {
			service.all().stream().map(site.cluster().services()::definition).filter(r -> r.type().equals("pgsql")).forEach(r -> found
					.computeIfAbsent(r.design(), d -> new PostgresData(site, out, r, new ArrayList<>())).nodes.addAll(Placement.nodes(site, service)));
		}
		return found.values().stream().filter(p -> !p.nodes.isEmpty()).toList();
	}

	/** The commands that let a service's clients in, where the configuration is in the data directory. {@code data} is a shell word. */
	static List<String> admitClients(RunbookCluster site, EffectiveService service, String data) {
		return PostgresAccess.of(site.cluster(), service).filter(access -> access.directory().isEmpty()).stream().flatMap(access -> Stream.concat(
				Stream.of("echo \"" + PostgresAccess.LISTEN + "\" >> " + data + "/postgresql.conf"),
				access.rules().stream().map(rule -> "echo " + ShellWords.quote(rule.value()) + " >> " + data + "/pg_hba.conf"))).toList();
	}

	private Optional<EffectiveService> withClients() {
		return site.cluster().services().all().stream().filter(s -> PostgresAccess.of(site.cluster(), s).flatMap(PostgresAccess::agent).filter(a -> a.design() == defined.design()).isPresent())
				.findFirst();
	}

	private String value(String key, String otherwise) {
		return defined.parameter(key).map(p -> p.value().value()).orElse(otherwise);
	}

	private String data() {
		return value("pgdata", site.system().postgresData());
	}

	private Optional<EffectiveMount> mount() {
		return site.cluster().volumes().all().stream().filter(v -> v.gfs2().isEmpty() && !site.cluster().volumes().isInstalled(v)).flatMap(v -> v.mount().stream())
				.filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT && m.holds(data())).findFirst();
	}

	private void writeCreation() {
		boolean replicated = isReplicated();
		if (!replicated && mount().isEmpty()) {
			return;
		}
		out.section("The PostgreSQL database " + RichText.plain(defined.name().value()));
		mount().filter(m -> m.holds(site.system().postgresData())).filter(m -> m.point().value().matches("/var/lib/(?:postgresql|pgsql)/?")).ifPresent(m -> {
			out.text("The new file system at " + RunbookCluster.code(m.point()) + " is the home directory of `postgres`.");
			out.run(site.on(nodes), "chown postgres: " + ShellWords.quote(m.point().value()));
		});
		out.run("Create the database if it does not exist yet. " + site.on(replicated ? nodes.subList(0, 1) : nodes), CommandChain.of(create()));
	}

	private List<String> create() {
		String data = ShellWords.quote(data());
		List<String> lines = new ArrayList<>();
		mount().ifPresent(m -> lines.add("mountpoint " + ShellWords.quote(m.point().value())));
		// A database that is there may belong to another account.
		lines.add((value("pgdba", "postgres").equals("postgres") ? "" : "test -f " + data + "/PG_VERSION || ") + "install -d -o postgres -g postgres -m 700 " + data);
		lines.addAll(DatabasePrograms.of(site, defined).initPostgres(data, mount().map(m -> ShellWords.quote(m.point().value())).orElse(data)));
		lines.add("test -f " + data + "/PG_VERSION || " + lines.removeLast());
		withClients().ifPresent(service -> lines.addAll(admitClients(site, service, data)));
		return lines;
	}

	private void replicate() {
		EffectiveNode first = nodes.getFirst();
		String data = ShellWords.quote(data());
		String user = value("repuser", "postgres");
		String config = value("config-file", data() + "/postgresql.conf");
		String control = control();
		site.system().preparePostgresReplication(site, out, nodes);
		out.text("Allow the standbys to connect" + (withClients().isPresent() ? ":" : ". Edit these files on every node that has them:"));
		List<String> edits = List.of(RichText.value(config) + ": set `listen_addresses = '*'`.",
				"`pg_hba.conf`: add " + RichText.value("host replication " + user + " samenet scram-sha-256") + ".",
				"`~postgres/.pgpass`, which you create on every node with owner `postgres` and mode 600: add " + RichText.value("*:*:replication:" + user + ":PASSWORD") + ".");
		out.items(withClients().isPresent() ? List.of(edits.getLast()) : edits);
		out.run("Start the database by hand and set that password. " + RunbookCluster.on(first), CommandChain.of(List.of(
				control + " -o " + ShellWords.quote("-c config_file=" + config) + " -w start",
				AS_POSTGRES + (user.equals("postgres") ? "psql -c '\\password'" : "createuser --replication --pwprompt " + ShellWords.quote(user)))));
		out.run("Keep enough of its log for a standby that is behind. " + RunbookCluster.on(first),
				"test \"$(" + AS_POSTGRES + "psql -Atc 'SHOW wal_keep_size')\" != 0 || " + AS_POSTGRES
						+ "psql -c \"ALTER SYSTEM SET wal_keep_size = '1GB'\" -c 'SELECT pg_reload_conf()'");
		out.run("Copy it to the standbys. Their existing data is moved aside. " + site.on(nodes.subList(1, nodes.size())), CommandChain.of(List.of(
				"test ! -e " + data + " || mv -T " + data + " " + data + ".old", "install -d -o postgres -g postgres -m 700 " + data,
				AS_POSTGRES + DatabasePrograms.of(site, defined).postgres("pg_basebackup") + " -h " + ShellWords.quote(first.hostName().value()) + " -U " + ShellWords.quote(user) + " -D " + data + " -X stream -P")));
		out.run("Stop it again. " + RunbookCluster.on(first), control + " -w stop");
	}

	/** The agent removes its lock file only if it stops the primary while no standby runs. */
	private void rejoin() {
		String data = ShellWords.quote(data());
		String lock = ShellWords.quote(value("tmpdir", "/var/lib/pgsql/tmp") + "/PGSQL.lock");
		out.note("Whenever all copies have been down, the cluster needs a minute or two to choose the primary. For a "
				+ "planned stop, put the standbys' nodes in standby first, and bring them back last.");
		out.text("A primary that has failed, moved, or stopped while a standby was running refuses to start again, "
				+ "because its data may have diverged. Wait until another node is the primary, and copy the database "
				+ "from there. The old data is moved aside; delete it when you no longer need it.");
		out.run("If a former primary refuses to start, on that node:", CommandChain.of(
				"test -e " + lock, "! " + control() + " status",
				"install -d -o postgres -g postgres -m 700 " + data + ".new",
				AS_POSTGRES + DatabasePrograms.of(site, defined).postgres("pg_basebackup") + " -h " + ShellWords.quote(value("master-ip", "PRIMARY")) + " -U "
						+ ShellWords.quote(value("repuser", "postgres")) + " -D " + data + ".new -X stream -c fast -P",
				"mv -T " + data + " " + data + ".$(date +%Y%m%d-%H%M%S)", "mv -T " + data + ".new " + data,
				"rm " + lock, "pcs resource cleanup " + ShellWords.quote(serviceId()) + " node=\"$(crm_node -n)\""));
	}

	private String serviceId() {
		return site.manual().id(site, site.cluster().services().all().stream().filter(this::isStartedBy).findFirst()
				.orElseThrow());
	}

	private boolean isStartedBy(EffectiveService service) {
		return service.all().stream().map(site.cluster().services()::definition)
				.anyMatch(r -> r.design() == defined.design());
	}

	private String control() {
		return AS_POSTGRES + ShellWords.quote(value("pgctl", "/usr/bin/pg_ctl")) + " -D " + ShellWords.quote(data());
	}
}
