package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.ServerFiles;

/** A database is initialized and copied by the programs that will run it, which need not be the system's own. */
record DatabasePrograms(RunbookCluster site, List<AgentNeeds> agents) {
	/** The units of the PostgreSQL project's RPMs, and Debian's for one instance. */
	private static final Pattern UNIT = Pattern.compile("postgresql(?:-([0-9]+)|@([0-9]+)-(\\w+))");

	static DatabasePrograms of(RunbookCluster site, EffectiveService service) {
		return new DatabasePrograms(site, site.cluster().services().agents(service));
	}

	static DatabasePrograms of(RunbookCluster site, EffectiveResource defined) {
		return new DatabasePrograms(site, site.cluster().stack().agentNeeds(site.cluster(), defined).stream().toList());
	}

	/** Both arguments are shell words. The last command is initdb. */
	List<String> initPostgres(String data, String mountPoint) {
		List<String> lines = new ArrayList<>(site.system().initPostgres(data, mountPoint));
		if (postgresDirectory().isPresent()) {
			lines.add(lines.removeLast().replaceFirst("\\S*initdb", Matcher.quoteReplacement(postgres("initdb"))));
		}
		return lines;
	}

	/** One of PostgreSQL's programs, as a shell word. */
	String postgres(String program) {
		return ShellWords.quote(postgresDirectory().map(directory -> directory + "/").orElse("") + program);
	}

	private Optional<String> postgresDirectory() {
		return directoryOf("pgctl", "/pg_ctl").or(() -> unit().map(name -> name.group(1) != null
				? "/usr/pgsql-" + name.group(1) + "/bin" : "/usr/lib/postgresql/" + name.group(2) + "/bin"));
	}

	/** Where the database is if no parameter says so. */
	String postgresData() {
		return unit().map(name -> name.group(1) != null ? "/var/lib/pgsql/" + name.group(1) + "/data"
				: "/var/lib/postgresql/" + name.group(2) + "/" + name.group(3)).orElse(site.system().postgresData());
	}

	private Optional<Matcher> unit() {
		return agents.stream().map(agent -> UNIT.matcher(agent.type())).filter(Matcher::matches).findFirst();
	}

	/** The data directory that the design's files give MariaDB's unit. */
	Optional<String> configuredMysqlData() {
		return agents.stream().filter(agent -> agent.agent().equals("systemd:mariadb"))
				.flatMap(agent -> new ServerFiles(site.cluster(), agent).directories().stream()).map(Effective::value)
				.reduce((_, last) -> last);
	}

	/** With --basedir, the script runs that installation's server. MariaDB's archives have it in scripts/. */
	String mysqlInstall() {
		return directoryOf("binary", "/s?bin/(mysqld|mariadbd)([_-]safe)?").filter(base -> !base.equals("/usr"))
				.map(ShellWords::quote)
				.map("PATH=%1$s/scripts:%1$s/bin:$PATH mysql_install_db --basedir=%1$s"::formatted)
				.orElse("mysql_install_db");
	}

	/** What a parameter has before that end. */
	private Optional<String> directoryOf(String parameter, String end) {
		return agents.stream().flatMap(agent -> agent.parameter(parameter).stream())
				.filter(path -> path.matches("/.+" + end)).map(path -> path.replaceFirst(end + "$", "")).findFirst();
	}
}
