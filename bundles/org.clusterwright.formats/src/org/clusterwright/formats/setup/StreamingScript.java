package org.clusterwright.formats.setup;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;

/**
 * The shell functions that make the first copies of a database under the agent pgsql. They build on those for PAF.
 *
 * @param user    the role that the standbys log in as; only letters, digits and underscores
 * @param owner   the account that runs the server
 * @param pgctl   the path of pg_ctl
 * @param data    the data directory
 * @param config  the path of postgresql.conf
 * @param keyFile corosync's key, from which a new password is derived
 */
public record StreamingScript(String user, String owner, String pgctl, String data, String config, String port,
		String keyFile) {
	/** @param call a function of streaming.sh, with its arguments */
	public String text(String call) {
		String directory = data.replaceFirst("(?<=.)/+$", "");
		Map<String, String> values = new TreeMap<>(Map.of("user", user, "system_user", owner, "pgport", port,
				"bindir", pgctl.replaceFirst("/?[^/]*$", ""), "pgdata", directory, "datadir", directory,
				"start_opts", "-c config_file=" + config + " -p " + port, "key", keyFile));
		StringBuilder script = new StringBuilder("export LC_ALL=C PATH=\"$PATH:/sbin:/usr/sbin\"\n");
		values.forEach((name, value) -> script.append(name + "=" + ShellWords.quote(value) + "\n"));
		return script + Stream.of("paf-survey.sh", "paf-settings.sh", "paf-server.sh", "streaming.sh")
				.map(CopyFilesStep::body).collect(Collectors.joining()) + call + "\n";
	}

	/** Other names would need quoting in SQL, in patterns and in the server's options. */
	public boolean isPlain() {
		return user.matches("\\w+") && port.matches("\\d+") && config.matches("[\\w./-]+") && pgctl.startsWith("/");
	}
}
