package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.tests.Tool;

/** Pacemaker's real tools, on a CIB in a file. The same input is run only once. */
final class PacemakerTools {
	static final String PAST = "2020-01-01 00:00:00Z";
	static final String FUTURE = "2100-01-01";
	private static final String MONITOR = "crm_mon --one-shot --inactive --output-as=xml";
	private static final int REMEMBERED = 1000;
	/** A directory that keeps the results between runs, for mutation testing with its many JVMs. */
	private static final String STORE = System.getenv("STATES_STORE");

	record Operation(String primitive, String name, String uname, String digest) {
	}

	private static final Map<String, List<Operation>> TRANSITIONS = new HashMap<>();
	private static final LinkedHashMap<String, NodeShell.Result> RESULTS = new LinkedHashMap<>(16, 0.75f, true);
	private final Path directory;

	PacemakerTools(Path directory) {
		Tool.require("crm_simulate");
		this.directory = directory;
	}

	String monitor(String cib) {
		return run(cib, "exec " + MONITOR).output();
	}

	/** The CIB after a command; or empty if that fails. */
	String edited(String cib, String command) {
		return run(cib, command + " > /dev/null && exec cat cib").output();
	}

	/** What the scheduler does next, in order. */
	List<Operation> transition(String cib) {
		return TRANSITIONS.computeIfAbsent(Texts.sha256(cib), _ -> {
			NodeShell.Result result = run(cib, "crm_simulate -L -S --save-output after && exec cat after");
			assertTrue(result.isOk(), () -> "crm_simulate fails on " + cib);
			return Texts.match("Resource action: ([^ :]+)\\S* +(start|stop|promote|demote) on (\\S+)", result.output())
					.results().map(found -> new Operation(found.group(1), found.group(2), found.group(3),
							Texts.first("(?s)<node_state [^>]*uname=\"" + found.group(3) + ".*?<lrm_rsc_op id=\""
									+ found.group(1) + "_last_0[^>]* op-digest=\"(\\w+)", result.output())))
					.toList();
		});
	}

	/** Runs a script of the product's that brings its own CIB. Times are fixed, so that its output repeats. */
	NodeShell.Result predict(String script) {
		String mark = NodeAnswers.mark(script);
		NodeShell.Result result = run("", (mark.isEmpty() ? script : script.replace(mark, "=mark="))
				.replace(CrmMon.COMMAND, MONITOR).replace(Scripts.WORK_DIRECTORY, "work=$PWD\n"));
		return new NodeShell.Result(result.exit(), result.output().replace("=mark=", mark), "");
	}

	private NodeShell.Result run(String cib, String script) {
		if (RESULTS.size() > REMEMBERED) {
			RESULTS.pollFirstEntry();
		}
		return RESULTS.computeIfAbsent(Texts.sha256(cib + script), key -> {
			try {
				String[] parts = (STORE == null ? execute(cib, script) : stored(Path.of(STORE, key), cib, script))
						.split(" ", 2);
				return new NodeShell.Result(Integer.parseInt(parts[0]), parts[1], "");
			} catch (IOException e) {
				throw new UncheckedIOException(e);
			}
		});
	}

	private String stored(Path file, String cib, String script) throws IOException {
		if (!Files.exists(file)) {
			Files.move(Files.writeString(Files.createTempFile(file.getParent(), "new", ""), execute(cib, script)), file,
					StandardCopyOption.ATOMIC_MOVE);
		}
		return Files.readString(file);
	}

	/** The exit code, a space and the output. A new constraint's lifetime never ends. */
	private String execute(String cib, String script) {
		Tool.Result ran = Tool.run(directory, Map.of("CIB_file", directory.resolve("cib").toString(), "CIB_shadow_dir",
				directory.toString()), "exec 2> /dev/null\n" + Scripts.print(cib) + " > cib\n" + script, "sh");
		return ran.exit() + " " + ran.output().replaceAll("last-rc-change=\"\\d+", "last-rc-change=\"1")
				.replaceAll(" cib-last-written=\"[^\"]*\"", "")
				.replaceAll(" end=\"(?!" + PAST + ")[^\"]*", " end=\"" + FUTURE);
	}
}
