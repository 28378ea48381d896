package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.lines.LineAnchor;

/** The design's own files that configure a server, and the paths and ports that they name. */
public final class ServerFiles {
	private static final Pattern PATH = Pattern.compile("(?<![\\w/.-])/[\\w.+@-][\\w./+@-]*+");
	private static final Pattern QUOTED_OR_COMMENT = Pattern.compile("\"(?:\\\\.|[^\"])*+\"?|'[^']*+'?|#.*");
	/** With a "-" before its path, such a file is optional and does not count. */
	private static final List<String> UNIT_KEYS = List.of("ExecStart", "ExecStartPre", "WorkingDirectory",
			"EnvironmentFile", "RequiresMountsFor");

	/** Dovecot puts a format before the path. From a variable on, the rest differs by user. */
	private static final Pattern KEPT = Pattern.compile("(?:\\w+:)?((?:/++[^/:%$]++(?![%$]))++)");
	private static final Pattern NFS_ROOT = Pattern.compile("fsid=(?:0|root)\\b");

	private final AgentNeeds server;
	private final List<Effective<String>> lines;

	public ServerFiles(EffectiveCluster cluster, AgentNeeds server) {
		this.server = server;
		lines = cluster.theme(All.class, () -> new All(Contents.all(cluster, Raw.class).stream()
				.filter(raw -> WholeTexts.ANCHOR.equals(raw.getAnchor()) && raw.getText() != null
						|| LineAnchor.isOn(raw)).toList())).files
				.stream().filter(raw -> isItsFile(String.valueOf(raw.getPath())))
				.flatMap(raw -> raw.getText().lines().map(String::strip)
						.filter(line -> !line.startsWith("#") && !line.startsWith(";"))
						.map(line -> Effective.set(line, raw, Literals.RAW__PATH))).toList();
	}

	private record All(List<Raw> files) {
	}

	/** Besides those of the table, its unit's files and those that are named like it, as /etc/zabbix is. */
	private boolean isItsFile(String path) {
		String name = server.type().split("[-@]", 2)[0];
		return server.values("config").stream().anyMatch(file -> file.value().equals(path))
				|| Stream.concat(AgentNeeds.facts(server.agent(), "files").stream(), Stream.of("/etc/" + name + "/",
						"/etc/" + name + ".", "/etc/systemd/system/" + server.type() + ".service"))
						.anyMatch(path::startsWith) && (server.has("is", "server") || server.values("is").isEmpty());
	}

	/** Whether a file is likely to be read when the server starts. What it only serves is not. */
	public boolean mayRead(String path) {
		if (isItsFile(path) || names(path)) {
			return true;
		}
		List<Effective<String>> commands = new ArrayList<>(values(List.of("ExecStart", "EnvironmentFile")));
		for (String key : List.of("reads", "runs", "options")) {
			AgentNeeds.facts(server.agent(), key).stream().map(fact -> server.parameters().get(fact.split(":")[0]))
					.filter(Objects::nonNull).forEach(commands::add);
		}
		ContainerOptions.of(server).ifPresent(container -> commands.addAll(container.option("env-file")));
		return withVolumes(commands.stream().flatMap(line -> paths(line.map(text -> text.replaceFirst("^-/", "/")))))
				.stream().anyMatch(named -> named.value().equals(path));
	}

	/** Whether they have it read that file by its name, as a certificate or as more settings. */
	public boolean names(String path) {
		List<String> keys = new ArrayList<>(AgentNeeds.facts(server.agent(), "reads-key"));
		keys.addAll(AgentNeeds.facts(server.agent(), "include-key"));
		return values(keys).stream().flatMap(line -> paths(line).limit(1))
				.anyMatch(named -> named.value().equals(path));
	}

	/** Whether its unit starts it in another way than its package does. */
	public boolean hasOwnCommand() {
		return !values(List.of("ExecStart")).isEmpty();
	}

	/** All that looks like a path in them, and the volumes of a container. Some may be URLs or mere text. */
	public List<Effective<String>> paths() {
		return withVolumes(lines.stream().flatMap(ServerFiles::paths));
	}

	/** Those of {@link #paths} that are files or directories by the server's own syntax. */
	public List<Effective<String>> filePaths() {
		List<String> keys = new ArrayList<>(AgentNeeds.facts(server.agent(), "data-key"));
		keys.addAll(AgentNeeds.facts(server.agent(), "path-key"));
		List<Effective<String>> found = new ArrayList<>();
		for (Effective<String> line : lines) {
			List<String> names = new ArrayList<>(keys);
			if (((Raw) line.origin().element()).getPath().startsWith("/etc/systemd/")) {
				names.addAll(UNIT_KEYS);
			}
			if (line.value().contains("/") && !names.isEmpty()) {
				Pattern.compile("(?i)(?:^|[{;]\\s*+)(?:" + String.join("|", names) + ")[\\s=]++(" + PATH + ")")
						.matcher(syntax(line.value())).results()
						.forEach(setting -> found.add(line.map(_ -> setting.group(1))));
			}
		}
		return withVolumes(found.stream());
	}

	/** A line without its comment and its quotes. What was quoted begins no other word or setting. */
	private static String syntax(String line) {
		return QUOTED_OR_COMMENT.matcher(line).replaceAll(part -> part.group().startsWith("#") ? ""
				: Matcher.quoteReplacement(part.group().replaceAll("[\"']", "").replaceAll("[{;\\s]", "_")));
	}

	private static String withoutComment(String line) {
		return QUOTED_OR_COMMENT.matcher(line).replaceAll(part -> part.group().startsWith("#") ? "" : "$0");
	}

	private List<Effective<String>> withVolumes(Stream<Effective<String>> paths) {
		return Stream.concat(paths, ContainerOptions.of(server).stream()
				.flatMap(container -> container.volumes().stream()).map(ContainerOptions.Volume::source))
				.filter(path -> path.value().startsWith("/") && !path.value().startsWith("/dev/")).toList();
	}

	/** Those for which the design states neither an owner nor a mode. */
	public List<Raw> withoutAccess() {
		return lines.stream().map(line -> (Raw) line.origin().element()).distinct()
				.filter(raw -> raw.getSettings().isEmpty()).toList();
	}

	/** The account that the server runs under from its start, if the design or its package shows that. */
	public Optional<String> account() {
		Optional<String> own = values(List.of("User")).stream()
				.filter(line -> ((Raw) line.origin().element()).getPath().startsWith("/etc/systemd/"))
				.map(line -> line.value().strip()).findFirst();
		Optional<String> named = own.or(() -> server.parameter("user")).or(() -> server.parameter("pgdba"));
		return named.or(() -> Optional.ofNullable(switch (server.type().replaceFirst("@.*|-[0-9.]+$", "")) {
			case "mysql", "mysqld", "mariadb", "galera" -> "mysql";
			case "pgsql", "pgsqlms", "postgresql" -> "postgres";
			case "redis", "redis-server" -> "redis";
			case "valkey", "valkey-server" -> "valkey";
			default -> null;
		}));
	}

	/** The directories that they give the server for its data. */
	public List<Effective<String>> directories() {
		return Stream.concat(settings("data-key"), settings("untied-key")).filter(line -> !isSentinels(line))
				.flatMap(line -> paths(line).limit(1)).toList();
	}

	/** Sentinel's file lies beside that of Redis, and has a "dir" of its own. */
	private static boolean isSentinels(Effective<String> line) {
		return fileOf(line).endsWith("/sentinel.conf");
	}

	private static String fileOf(Effective<String> line) {
		return ((Raw) line.origin().element()).getPath();
	}

	/** The directories that they have it export, or store its clients' data in. */
	public List<Effective<String>> keptDirectories() {
		List<Effective<String>> found = new ArrayList<>();
		for (Effective<String> value : values(DataServers.facts(server.agent(), "keeps-key"))) {
			Matcher path = KEPT.matcher(withoutComment(value.value()).strip());
			if (path.lookingAt() && !isSentinels(value)) {
				found.add(value.map(_ -> path.group(1)));
			}
		}
		for (Effective<String> line : lines) {
			// The root of NFSv4's tree holds only the mount points of the real exports.
			if (fileOf(line).startsWith("/etc/exports") && !NFS_ROOT.matcher(line.value()).find()) {
				paths(line).limit(1).forEach(found::add);
			}
		}
		return found;
	}

	/** Whether the design has its settings, and they let no client write. */
	public boolean isReadOnly() {
		return !lines.isEmpty() && !mayTakeWrites();
	}

	/** False if the server is read-only unless a setting says otherwise, and none does. */
	private boolean mayTakeWrites() {
		List<String> signs = DataServers.facts(server.agent(), "writable");
		Pattern sign = Pattern.compile(String.join("|", signs), Pattern.CASE_INSENSITIVE);
		return signs.isEmpty() || lines.stream().anyMatch(line -> sign.matcher(line.value()).find());
	}

	/** The directories that a database needs for recovery, as its files and its command line name them. */
	public List<Effective<String>> logDirectories() {
		List<String> keys = DataServers.facts(server.agent(), "log-key");
		if (keys.isEmpty()) {
			return List.of();
		}
		Pattern setting = Pattern.compile("(?i)(?:^|--|-c\\s*+)(?:loose.)?(?:" + String.join("|", keys)
				+ ")[\\s=]++[\"']?(" + PATH + ")");
		List<Effective<String>> texts = new ArrayList<>(lines);
		texts.addAll(new TreeMap<>(server.parameters()).values());
		List<Effective<String>> found = new ArrayList<>();
		for (Effective<String> text : texts) {
			Matcher matcher = setting.matcher(withoutComment(text.value()));
			while (matcher.find()) {
				found.add(new Effective<>(matcher.group(1), text.origin()));
			}
		}
		return found;
	}

	/** The TCP ports that they have it listen on. */
	public List<String> ports(boolean withLoopback) {
		return settings("port-key").map(line -> line.value().split("[\\s;]", 2)[0])
				.filter(end -> withLoopback || !end.matches("(127\\.|localhost|\\[::1]).*"))
				.map(end -> end.replaceFirst(".*:", "")).filter(ValueType.PORTS::accepts).toList();
	}

	private Stream<Effective<String>> settings(String key) {
		return values(AgentNeeds.facts(server.agent(), key)).stream();
	}

	/** What follows the settings that these patterns match, without double quotes. The origin of each is its file. */
	public List<Effective<String>> values(List<String> names) {
		List<Effective<String>> found = new ArrayList<>();
		for (String name : lines.isEmpty() ? List.<String>of() : names) {
			Pattern setting = Pattern.compile("(?i)(?:^|[{;]\\s*+)" + name + "[\\s=]++([^;]++)");
			for (Effective<String> line : lines) {
				setting.matcher(line.value().replace("\"", "")).results()
						.forEach(value -> found.add(line.map(_ -> value.group(1))));
			}
		}
		return found;
	}

	private static Stream<Effective<String>> paths(Effective<String> line) {
		return PATH.matcher(withoutComment(line.value())).results().map(found -> line.map(_ -> found.group()));
	}
}
