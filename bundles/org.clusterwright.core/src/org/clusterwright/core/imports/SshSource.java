package org.clusterwright.core.imports;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;

/** Reads a running node with one read-only command. Nothing is written on either side. */
public final class SshSource {
	private static final Pattern URL = Pattern.compile("ssh://(?:([\\w.@-]+)@)?(?:(\\w[\\w.-]*)|\\[([0-9A-Fa-f:.]+)])(?::([1-9][0-9]{0,4}))?/?");
	private static final int MAX_ANSWER_BYTES = 16 << 20;
	/** A little longer than the script allows each command. */
	private static final Duration SILENCE = Duration.ofSeconds(18);
	private static final Duration MAX_TIME = Duration.ofMinutes(2);
	/** Reading a hung GFS2 mount or asking a blocked clvmd never returns, hence the time limit. */
	private static final String FUNCTIONS = """
			PATH=$PATH:/sbin:/usr/sbin; LC_ALL=C; export PATH LC_ALL
			exec < /dev/null 2> /dev/null
			limit=; command -v timeout > /dev/null && limit='timeout -s KILL 15'
			mark() { printf '\\n%s %s %s\\n' "$marker" "$1" "$2"; }
			files() {
				directory=${1%/*}
				if [ -d "$directory" ] && [ ! -r "$directory" ]; then mark denied "$directory"; fi
				for file; do
					[ -f "$file" ] || continue
					if [ -r "$file" ]; then mark file "$file"; $limit head -c $size "$file" || mark failed "$file"; else mark denied "$file"; fi
				done
			}
			output() { mark file "$1"; $limit sh -c "$2"; [ $? -ne 137 ] || mark failed "$1"; }
			""";

	/** What describes the cluster itself. The disks and the other system files take the longest to read and import. */
	private static final Pattern OF_CLUSTER = Pattern.compile("/etc/(?:hostname|hosts|os-release|redhat-release|sysinfo.txt|"
			+ "corosync/.*|cluster/.*|drbd.*|netplan/.*|network/.*|NetworkManager/.*|sysconfig/network.*)|.*/cib\\.xml"
			+ "|/proc/net/bonding/.*");
	private static final String MACHINE = """
			mark machine /; id -u; uname -n
			ip -o addr show scope global | sed -n 's,.* inet6* \\([^/ ]*\\).*,\\1,p'
			""";

	private SshSource() {
	}

	/** Whether an operand is {@code ssh://...} or {@code NODE=ssh://...}. */
	public static boolean isRemote(String operand) {
		return ImportSources.location(operand).startsWith("ssh://");
	}

	/** The user that the address names. */
	static Optional<String> user(String operand) {
		return Optional.of(URL.matcher(ImportSources.location(operand))).filter(Matcher::matches).map(url -> url.group(1));
	}

	/** The host of {@code ssh://[user@]host[:port]}. The user is root unless the URL or the configuration names another. */
	public static SshHost host(String operand, SshConfig config) throws IOException {
		Matcher url = URL.matcher(ImportSources.location(operand));
		if (!url.matches() || url.group(4) != null && Integer.parseInt(url.group(4)) > 65_535) {
			throw new IOException("write a remote source as ssh://[user@]host[:port], without a password or path");
		}
		Map<String, String> given = new HashMap<>();
		Optional.ofNullable(url.group(1)).ifPresent(user -> given.put("user", user));
		Optional.ofNullable(url.group(4)).ifPresent(port -> given.put("port", port));
		String name = url.group(2) == null ? url.group(3) : url.group(2);
		return SshHost.of(name, new SshHost.Known(Optional.empty(), "root"), config.with(given)).givenUpAfter(SshHost.SHORT_SILENCE);
	}

	/** Reads the files over an established connection; closing it from another thread cancels. */
	public static List<FoundFile> read(String operand, SshConnection connection) throws IOException {
		return machine(operand, connection, true).files();
	}

	/** @param isWhole whether to read the disks and system files too */
	static ReadMachine machine(String operand, SshConnection connection, boolean isWhole) throws IOException {
		String marker = UUID.randomUUID().toString();
		String source = ImportSources.location(operand).replaceFirst("/$", "");
		String answer;
		try (InputStream in = connection.readAsRoot(script(marker, isWhole), List.of(), SILENCE)) {
			answer = answer(in);
		} catch (IOException e) {
			throw new IOException(source + ": " + e.getMessage(), e);
		}
		int end = answer.indexOf("\n" + marker + " end ");
		if (end < 0) {
			throw new IOException(source + " did not send all of its files; copy its /etc and import that");
		}
		SourceTree tree = new SourceTree(source, ImportSources.node(operand));
		String[] parts = answer.substring(0, end).split("\n" + marker + " ");
		// The first part is whatever the login scripts print, and the second is about the machine.
		List<String> machine = parts.length < 2 ? List.of() : parts[1].lines().skip(1).toList();
		if (machine.size() < 2) {
			throw new IOException(source + " does not tell its name; copy its /etc and import that");
		}
		for (int i = 2; i < parts.length; i++) {
			add(parts[i], tree);
		}
		return new ReadMachine(machine.get(0).equals("0"), machine.get(1), machine.subList(2, machine.size()), tree.files());
	}

	private static String answer(InputStream in) throws IOException {
		long start = System.nanoTime();
		ByteArrayOutputStream answer = new ByteArrayOutputStream();
		byte[] block = new byte[1 << 16];
		for (int length = in.read(block); length >= 0; length = in.read(block)) {
			answer.write(block, 0, length);
			if (answer.size() >= MAX_ANSWER_BYTES || System.nanoTime() - start > MAX_TIME.toNanos()) {
				break;
			}
		}
		return answer.toString(StandardCharsets.ISO_8859_1);
	}

	private static void add(String part, SourceTree tree) throws IOException {
		int body = part.indexOf('\n') + 1;
		String head = part.substring(0, body).strip();
		String path = head.substring(head.indexOf(' ') + 1);
		if (head.startsWith("denied ")) {
			tree.skip(path, "permission denied; log in as root, or as a user who may use sudo, to import it");
		} else if (head.startsWith("failed ")) {
			tree.skip(path, "reading it failed or timed out");
		} else if (tree.wants(path)) {
			tree.add(path, tree.read(new ByteArrayInputStream(part.substring(body).getBytes(StandardCharsets.ISO_8859_1))));
		}
	}

	private static String script(String marker, boolean isWhole) {
		StringBuilder script = new StringBuilder("marker=" + marker + " size=" + (LargeCib.MAX_BYTES + 1) + "\n" + FUNCTIONS + MACHINE);
		// On EL6 the shared file systems are mounted outside the cluster's configuration.
		String optional = isWhole ? "" : "[ ! -e /etc/cluster/cluster.conf ] || ";
		Stream<Probe> probes = NativeFormats.importable().stream().flatMap(f -> f.probes().stream());
		Stream.concat(Stream.of(Probe.command("/etc/hostname", "uname -n"), Probe.files("/etc/os-release"),
				Probe.command(StackDetection.SYSINFO, ClusterVersions.COMMAND)), probes).distinct()
				.forEach(p -> script.append(OF_CLUSTER.matcher(p.path()).matches() ? "" : optional)
						.append(p.command().map(c -> "output " + p.path() + " " + ShellWords.quote(c)).orElse("files " + p.path())).append('\n'));
		return script.append("mark end /").toString();
	}
}
