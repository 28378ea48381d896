package org.clusterwright.core.probes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.zip.DeflaterInputStream;

import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.remote.sudo.RootOnly;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

/** Joins the Python modules of this package into the one script that a node runs. Nothing is stored there. */
public final class ReadinessScript {
	/** In a bundle. */
	public static final String NAME = "ready.sh";
	/** Each comes after those that it imports. */
	private static final List<String> MODULES = List.of("base", "secrets", "trust", "run", "cib", "inquiry", "files",
			"firewall", "network", "servers", "apache", "databases", "guests", "reservations", "storage", "unknown",
			"units", "agents", "certificates", "surroundings", "packages", "kernel", "routes", "machine", "fencing",
			"boot", "saved", "failure", "clients", "verdict", "main");
	private static final Set<String> FACTS = Set.of("is", "makes", "uses", "clients", "program", "bring", "unit",
			"config", "reads", "data-port", "key", "key-store");
	/** EL8 has Python only for its own tools. */
	private static final String FIND_PYTHON = RootOnly.FUNCTIONS + "python=$(root_program /usr/bin/python3 || "
			+ "root_program /usr/libexec/platform-python || root_program python3) || ";
	private static final String NO_PYTHON = "the node has no Python 3 that only root can change";
	/** What the readiness modules import from the client's. */
	private static final String CLIENT_NAMES = "CONNECTED, backlogs, find_ports, judged";
	private static final String END = "END-OF-READINESS";
	private static final String SOURCE = source();

	private ReadinessScript() {
	}

	private static String source() {
		StringBuilder text = new StringBuilder();
		for (String module : MODULES) {
			DataLines.text(ReadinessScript.class, "ready_" + module + ".py").lines()
					.filter(line -> !line.startsWith("from ready_"))
					.filter(line -> !line.startsWith("from client_"))
					.forEach(line -> text.append(line).append('\n'));
		}
		// Inside a function, the client's names cannot clash with those above.
		text.append("def client_functions():\n");
		ClientScript.LIBRARY.lines().forEach(line -> text.append(line.isEmpty() ? "" : "    " + line).append('\n'));
		text.append("    return " + CLIENT_NAMES + "\n" + CLIENT_NAMES + " = client_functions()\n");
		JsonObject facts = new JsonObject();
		AgentNeeds.table(FACTS).forEach((key, values) -> facts.add(key, JsonArrays.of(values)));
		JsonObject patterns = new JsonObject();
		PasswordScripts.patterns().forEach(patterns::addProperty);
		return text + "AGENT_FACTS = " + facts + "\nSECRET_PATTERNS = " + patterns + "\nNEXT_KERNEL = "
				+ new JsonPrimitive(nextKernel()) + "\n";
	}

	/** Shell commands that set $python, or else end the script with a complaint. */
	public static String needingPython() {
		return FIND_PYTHON + "{ echo '" + NO_PYTHON + "' >&2; exit 1; }\n";
	}

	/** Shell commands that fail unless the next kernel has DRBD, at least of the major version in $major. */
	public static String nextKernel() {
		return DataLines.text(ReadinessScript.class, "next-kernel.sh");
	}

	/** Shell functions that keep the results of client checks on a node. */
	public static String servedFunctions() {
		return DataLines.text(ReadinessScript.class, "served.sh");
	}

	/** Shell commands that read {@link #program} from standard input, and then answer one request for each line. */
	public static String launcher() {
		return launcher("zlib.decompress(sys.stdin.buffer.read(" + Compressed.PROGRAM.length + "))");
	}

	private static String launcher(String source) {
		return FIND_PYTHON + "{ printf 'readiness\\tproblem\\t%s\\nreadiness\\tend\\n' '" + NO_PYTHON + "'; exit; }\n"
				+ "exec \"$python\" -I -S -B -c 'import sys, zlib; exec(" + source + "); serve()'";
	}

	public static byte[] program() {
		return Compressed.PROGRAM;
	}

	/** A JVM that has just started encrypts far more slowly than it compresses. */
	private static final class Compressed {
		private static final byte[] PROGRAM = compress();

		private static byte[] compress() {
			byte[] source = SOURCE.getBytes(StandardCharsets.UTF_8);
			try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(source))) {
				return in.readAllBytes();
			} catch (IOException e) {
				throw new UncheckedIOException(e);
			}
		}
	}

	/** Shell commands that answer one request. A here-document could put its passwords into a temporary file. */
	public static String answering(String request) {
		return "printf '%s\\n' " + ShellQuote.single(SOURCE + request) + " | {\n"
				+ launcher("sys.stdin.buffer.read(" + SOURCE.getBytes(StandardCharsets.UTF_8).length + ")") + "\n}";
	}

	/** The whole file for a person to run. Python reads its part from that file, which works on a full disk too. */
	public static String standalone() {
		return "#!/bin/sh\n# Asks whether this node could start the cluster's resources; see --help.\n"
				+ FIND_PYTHON + "{ echo 'not checked: " + NO_PYTHON + "'; exit; }\n"
				+ "PATH=/usr/bin:/bin sed '1,/^: <</d; $d' \"$0\" | \"$python\" -I -S -B - \"$@\"\nexit\n"
				+ "# shellcheck disable=SC2317\n"
				+ ": <<'" + END + "'\n" + SOURCE + "sys.exit(by_hand(sys.argv[1:]))\n" + END + "\n";
	}
}
