package org.clusterwright.apply.state;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.TerminalRequired;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.status.readers.FeatureSet;

/** Asks all nodes at once what they have. */
public final class Survey {
	/** The heading of the reason why nothing can be changed on a node that has answered. */
	public static final String SUDO_OBSTACLE = "sudo-obstacle";
	/** Without these, nothing can be said of a node, so it counts as not having answered. */
	private static final List<String> BASICS = List.of("facts", "os-release", "redhat-release", "macs", "processes",
			"mounts", "keys", "installed", "links", "modes", "marks", "pending", "released", "entry", "lock", "design",
			"practice", Skip.SECTION);

	private static final String ASK_PRACTICE = """
			ask practice show_file /etc/practice/stack
			[ $ask_status != 0 ] || simulated=yes
			ask stand-ins show_file /etc/practice/stand-ins
			""";

	/** Neither a design nor a flag keeps these from being asked. */
	private static final String FOR_GUARDS = "ask features show_reply " + FeatureSet.COMMAND + "\n"
			+ onRealNodes("ask drbd-state limited sh -c " + quote(DrbdState.COMMAND) + "\n"
					+ "! grep -REqs 'meta-disk[[:space:]\"]+/' /etc/drbd.conf /etc/drbd.d || ask " + NodeStorage.BACKING
					+ " limited sh -c " + ShellQuote.single(NodeStorage.FUNCTIONS + "backing_disks"))
			+ "! command -v sbd > /dev/null || ask sbd limited sh -c " + quote(SbdState.COMMAND) + "\n";

	private final Shells shells;
	private final Place place;
	private final Function<String, String> moreQuestions;
	private boolean mayUseTerminal;

	/** @param moreQuestions for a node's name, shell commands that only read and that {@code ask} further questions */
	public Survey(Shells shells, Place place, Function<String, String> moreQuestions) {
		this.shells = shells;
		this.place = place;
		this.moreQuestions = moreQuestions;
	}

	/** Also reads a node whose sudo requires a terminal, so that a plan can name its other obstacles with that one. */
	public Survey alsoInTerminal() {
		mayUseTerminal = true;
		return this;
	}

	/** @param extraPaths files to read beside those of the design */
	public ClusterState of(Design design, Collection<DesignNode> nodes, Collection<String> extraPaths)
			throws IOException {
		// The design's values are for one thread, so the scripts are written first.
		Sections sections = new Sections();
		Map<DesignNode, String> scripts = new LinkedHashMap<>();
		nodes.forEach(node -> scripts.put(node, script(design, node.name(), extraPaths)));
		Map<String, String> failures = new ConcurrentHashMap<>();
		Map<DesignNode, Optional<SurveyedNode>> answers = Shells.inParallel(nodes, node -> {
			try {
				shells.add(node);
				return Optional.of(ask(node.name(), sections, scripts.get(node)));
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				failures.put(node.name(), e.getMessage());
			}
			return Optional.empty();
		});
		List<SurveyedNode> states = answers.values().stream().flatMap(Optional::stream).toList();
		new NodeSecrets(shells.mask()).learn(design, states);
		return new ClusterState(StaleMarks.setAside(states.stream().map(node -> node.masked(shells.mask())).toList()),
				new TreeMap<>(failures));
	}

	private SurveyedNode ask(String node, Sections sections, String script) throws IOException {
		NodeShell shell = shells.unmasked(node);
		try {
			return read(node, sections, shell.run(sections.function() + script, Shells.QUERY, _ -> { }));
		} catch (TerminalRequired obstacle) {
			if (!mayUseTerminal) {
				throw obstacle;
			}
			try {
				return read(node, sections, shell.readInTerminal(sections.function() + "ask " + SUDO_OBSTACLE
						+ " printf %s " + ShellQuote.single(obstacle.getMessage()) + "\n" + script, Shells.QUERY));
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				throw obstacle;
			}
		}
	}

	private SurveyedNode read(String node, Sections sections, NodeShell.Result result) throws IOException {
		SurveyedNode state = SurveyedNode.of(node, sections.facts(node, result.output()).orElseThrow(
				() -> new IOException("its answer is incomplete: " + shells.mask().hide(result.errors().strip()))));
		Optional<String> gap = BASICS.stream().flatMap(heading -> state.answer(heading).whyUnknown().stream())
				.findFirst();
		if (gap.isPresent()) {
			throw new IOException(shells.mask().hide(gap.get()));
		}
		return state;
	}

	private String script(Design design, String node, Collection<String> extraPaths) {
		EffectiveCluster cluster = design.cluster();
		Set<String> paths = new TreeSet<>(extraPaths);
		paths.addAll(List.of("/etc/corosync/corosync.conf", cluster.stack().configuration().path()));
		StringBuilder patches = new StringBuilder();
		for (NativeFile file : design.files(node)) {
			paths.add(file.pathOnNode());
			if (file instanceof NativeFile.Patch patch) {
				patches.append(patched(patch));
			}
		}
		if (paths.stream().anyMatch(path -> path.startsWith("/etc/firewalld/"))) {
			paths.add(FirewallRules.KEPT_POLICY);
		}
		List<String> designs = new ArrayList<>(List.of(Scripts.STATE + "/applied.cluster"));
		if (place == Place.PRACTICE) {
			designs.add("/etc/practice/design.cluster");
		}
		return variable("state", List.of(Scripts.STATE)) + variable("node", List.of(node)) + variable("paths", paths)
				+ variable("cluster_file", List.of(cluster.stack().configuration().path()))
				+ variable("keys", design.keyFiles().stream().map(key -> key.path().value()).toList())
				+ variable("designs", designs) + DataLines.text(Survey.class, "survey.sh")
				+ (place == Place.PRACTICE ? ASK_PRACTICE : "")
				+ onRealNodes(software(design, node))
				+ DatabaseReplica.FUNCTIONS + "show_monitor() { found=$(limited " + CrmMon.COMMAND
				+ ") && printf '%s\\n' \"$found\" && replica_states \"$found\"; }\n"
				+ (cluster.stack().name().hasSystem() ? ""
						: "ask versions limited sh -c " + quote(ClusterVersions.COMMAND) + "\n")
				+ (design.software().hasCib() ? "ask_pacemaker\n" + FOR_GUARDS + PendingRestart.QUESTION : "ask_cman\n")
				+ (paths.contains("/etc/nftables.conf") ? "ask_nftables\n" : "") + patches + moreQuestions.apply(node)
				+ "\n" + Sections.END;
	}

	/** For questions that a practice node would answer with the workstation's packages or disks. */
	public static String onRealNodes(String questions) {
		return "if [ -z \"$simulated\" ]; then :\n" + questions + "\nfi\n";
	}

	private static String software(Design design, String node) {
		List<String> units = design.bootServices(node).stream().map(BootServices.Service::name).toList();
		// Whoever installs corosync, a reload across its versions is refused.
		return "ask packages show_packages "
				+ Scripts.words(design.manages(ManagedPart.PACKAGES) ? design.packages() : List.of("corosync")) + "\n"
				+ (units.isEmpty() || !design.software().hasUnits() ? ""
						: "ask units limited systemctl show -p Names -p UnitFileState " + Scripts.words(units) + "\n");
	}

	private static String variable(String name, Collection<String> lines) {
		return name + "=" + ShellQuote.single(String.join("\n", lines)) + "\n";
	}

	/**
	 * What the patch would make of the file. The program comes through a pipe, since it may hold a password. It stays
	 * on descriptor 0: bash 5.2 crashes when a pipeline copies that one in a script from standard input.
	 */
	private static String patched(NativeFile.Patch patch) {
		String path = quote(patch.target().text());
		String ifMissing = patch.modeOfNewTarget().isPresent() ? "from=/dev/null" : "absent";
		return "show_patched() { from=" + path + "; [ -f \"$from\" ] || " + ifMissing + "; "
				+ Scripts.print(patch.content().text()) + " | awk -f /dev/stdin \"$from\"; }\nask "
				+ quote("patched " + patch.target().text()) + " show_patched\n";
	}
}
