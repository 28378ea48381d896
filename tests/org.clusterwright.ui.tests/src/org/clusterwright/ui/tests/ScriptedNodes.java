package org.clusterwright.ui.tests;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.ui.DesignServices;

/** Nodes that run nothing. They answer a survey with the files of a design, and note every other script. */
final class ScriptedNodes implements Shells.Login {
	private static final Pattern MARK = Pattern.compile("section-[0-9a-f-]{36}");

	final List<String> scripts = new CopyOnWriteArrayList<>();
	/** By heading; they are answered in addition, on every node. */
	final Map<String, String> more = new ConcurrentHashMap<>();
	/** The JSON of the one entry of their history; empty for none. */
	volatile String entry = "";
	private volatile Map<String, Map<String, String>> answers;
	private volatile Reaction reaction = _ -> 0;

	@FunctionalInterface
	interface Reaction {
		/** Returns the script's exit code. */
		int to(String script) throws InterruptedException;
	}

	void react(Reaction next) {
		reaction = next;
	}

	/** Makes them a cman cluster that runs this design. */
	void have(String text) {
		Design design = design(text);
		answers = OfflineState.of(design, design).nodes().stream()
				.collect(Collectors.toMap(SurveyedNode::name, node -> {
			Map<String, String> sections = new HashMap<>(node.sections());
			sections.replaceAll((_, answer) -> Secrets.PLACEHOLDER.matcher(answer).replaceAll("s3cret"));
			sections.put("macs", macs(design, node.name()));
			sections.put("redhat-release", system(design));
			sections.put("design", text);
			sections.put("cman", "Config Version: " + design.cluster().version().value() + "\n");
			sections.put("fence-domain", "fence domain\nmember count  2\nwait state    none\n");
			sections.put("clustat", clustat(design));
			return sections;
		}));
	}

	/** Each service runs on the first node that it may run on. */
	private static String clustat(Design design) {
		return design.cluster().services().all().stream()
				.map(service -> "<group name=\"%s:%s\" state_str=\"started\" owner=\"%s\"/>".formatted(
						service.isVm() ? "vm" : "service", service.name().value(),
						service.nodes().getFirst().hostName().value()))
				.collect(Collectors.joining("", "<clustat><quorum quorate=\"1\" groupmember=\"1\"/><nodes>"
						+ "<node state=\"1\" local=\"1\" rgmanager=\"1\"/></nodes><groups>", "</groups></clustat>"));
	}

	/** Makes them freshly installed machines for this design, each with one blank disk of 1 TB. */
	void beBlank(String text) {
		Design design = design(text);
		answers = design.nodeNames().stream().collect(Collectors.toMap(name -> name, name -> Map.of(
				"facts", "uname " + name, "os-release", system(design), "macs", macs(design, name),
				"storage", "disk /dev/sdb 1000000000000 512 free - - -\nend\n")));
	}

	private static Design design(String text) {
		return Design.of(DesignServices.language().validate(text)).orElseThrow();
	}

	private static String system(Design design) {
		try {
			return Files.readString(Path.of(Workbench.ROOT, "testdata/systems",
					design.cluster().stack().name().toString()));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static String macs(Design design, String node) {
		return design.cluster().hardware().nics(design.node(node).orElseThrow()).stream()
				.flatMap(nic -> nic.mac().stream()).map(mac -> mac.value().lowerCase() + "\n")
				.collect(Collectors.joining());
	}

	@Override
	public NodeShell open(DesignNode node) {
		return new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
				Matcher mark = MARK.matcher(script);
				if (mark.find() && script.endsWith("section end")) {
					return new Result(0, survey(node.name(), mark.group()), "");
				}
				if (mark.find(0) && script.contains("/*/entry.json") && !entry.isEmpty()) {
					return new Result(0, "\n" + mark.group() + " entry.json\n" + entry, "");
				}
				if (script.endsWith("clustat -x")) {
					return new Result(0, answers.get(node.name()).getOrDefault("clustat", ""), "");
				}
				scripts.add(script);
				try {
					int exit = reaction.to(script);
					return new Result(exit, "", exit == 0 ? "" : "no space left");
				} catch (InterruptedException e) {
					throw new InterruptedIOException();
				}
			}

			@Override
			public void close() {
				// There is no connection.
			}
		};
	}

	private String survey(String node, String mark) {
		Map<String, String> sections = new HashMap<>(answers.get(node));
		sections.putAll(more);
		sections.put("asked", ".");
		sections.put("end", "");
		return sections.entrySet().stream().map(each -> "\n" + mark + " " + each.getKey() + "\n" + each.getValue())
				.collect(Collectors.joining());
	}
}
