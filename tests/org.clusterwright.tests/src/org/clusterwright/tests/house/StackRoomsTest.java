package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.stacks.StackRules;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.validation.ComposedChecks;
import org.junit.jupiter.api.Test;

/** Programs and files of one stack are known in its own rooms only; everybody else asks {@code model.effective.Stack}. Comments may name them. */
class StackRoomsTest {
	/** The rooms of {@code rhcs3}, by package or class: its facts and rules, its manual, and the native formats that its list in NativeFormats names. */
	private static final List<String> OWN = List.of("model.stack.rhcs3",
			// Parameters that the other stacks inherit and reword; PacemakerRunbookTest checks the result.
			"model.stack.linux.CommandParameters", "model.stack.linux.DrbdSettings", "model.stack.linux.GuestSettings", "model.stack.linux.NetworkSettings",
			"model.stack.linux.VolumeSettings",
			// They accept the words of a design that comes from EL6.
			"model.stack.pacemaker.PacemakerStack", "model.stack.pacemaker.Primitives", "model.stack.pacemaker.Stonith", "model.stack.pacemaker.StorageTheme",
			"model.stack.pacemaker.SystemSettings", "model.stack.pacemaker.SystemdUnits",
			// More rooms of rhcs3.
			"dsl.validation.rhcs3", "core.runbook.rhcs3", "core.editing.migrate.LeavingRhcs3", "formats.clusterconf", "formats.fencepeer", "formats.iptables",
			"formats.netboot", "formats.services.BootOrder", "formats.services.ServiceSteps",
			// Each has the steps for both kinds of stack.
			"formats.drbd.DrbdSteps", "formats.guests.RunningGuestCheck", "formats.lvm.LvmSteps", "formats.Procedure",
			// It lists the main file of each kind of stack.
			"model.catalog.Unimported",
			// The fields of the section cman.
			"ui.editor.forms.pages.OverviewPage",
			// They speak with machines of any stack, whose own answers say what runs there.
			"status.logs.LogReader", "status.logs.OtherProblems", "status.*", "status.readers.Clustat", "core.runbook.RunbookStep",
			"core.imports.ConnectedCluster", "core.imports.ReadMachine", "core.imports.SshSource", "formats.stacks.OtherSystem",
			// They tell the two kinds of stack apart, in a cluster that has parts of both, and in the flags of agents.
			"formats.stacks.PacemakerOnCman", "model.text.AgentFlags",
			// They read the logs, status output and configuration of any stack.
			"status.saved", "status.incidents.DaemonExit", "status.incidents.LossCause", "status.incidents.ResourceFailure",
			"core.imports.ImportedFaults",
			// What apply and drift do on rhcs3, and the facts by which they choose that.
			"apply.plan.CmanHealth", "apply.plan.RgmanagerResource", "apply.plan.RgmanagerState", "apply.plan.RgmanagerSteps", "apply.plan.RgmanagerWatch",
			"apply.plan.CmanSteps", "apply.drift.CmanDrift", "apply.state.ClusterSoftware",
			"apply.operate.ClustatReader", "apply.operate.RgmanagerActions", "apply.act.CmanFencing",
			"apply.act.CmanCrash", "apply.desk.StoppingCommands",
			// They offer the old algorithms of EL6's sshd.
			"remote.Algorithms", "remote.ConnectFailure", "remote.ui.cluster", "remote.ui.connect.ClusterVisit", "status.live.ClusterLogin", "status.live.LoginChoices", "cli.NodeLogin", "cli.Ssh");
	private static final Pattern PROGRAMS = Pattern.compile("(?i)(?<![a-z_])(cman|rgmanager|clvmd|ricci|modclusterd|chkconfig|el6)(?![a-z])|/etc/(rc\\.d/)?init\\.d|cluster\\.conf|obliterate-peer");
	/** They map a stack's name to its parts. */
	private static final List<String> REGISTRIES = List.of("model.stack", "formats.stacks", "formats.osrelease", "core.bundle.export.Manuals", "core.editing.migrate.Departure");
	/** Beside the packages that are named after a stack: the formats that only it has, and the way from one to the other. */
	private static final List<String> OF_ONE_STACK = List.of("formats.clusterconf", "formats.fencepeer", "model.cibedit", "formats.cib", "formats.corosync", "formats.gfs2.DlmConf", "core.editing.migrate.LeavingRhcs3",
			"formats.systemd.NfsServerDropIn", "formats.systemd.UpdateGuards", "formats.netplan",
			// It reads the CIB only if one was imported.
			"core.imports.ImportedFaults",
			// The exporter reads only Pacemaker.
			"core.runbook.monitoring",
			// Only those stacks have a CIB, and apt or dnf.
			"core.bundle.packing.Collector", "core.bundle.packing.PacemakerNeeds", "core.bundle.export.Arbiter",
			// They ask for the guests of a CIB, and for a quorum device, of which other stacks have none.
			"apply.walk.ResourceNeeds", "apply.plan.SiteDemands",
			// The steps and the drift of a Pacemaker cluster.
			"apply.plan.CorosyncSteps", "apply.step.LiveCib", "apply.plan.MembershipSteps", "apply.act.StartNodes", "apply.plan.NodeSetupSteps", "apply.plan.ResourceSteps",
			"formats.setup", "apply.plan.BuildObstacles", "apply.plan.BuildProbe", "apply.plan.NeededUnits",
			"apply.plan.KeptBuildSteps", "apply.act.ReloadCorosync", "apply.guard.SbdTrustsQuorum",
			"apply.plan.QuorumCertificates", "apply.plan.SbdSteps", "apply.plan.SbdChange", "apply.plan.SbdComparison",
			"apply.drift.FailoverSimulation", "apply.drift.SbdAdoption", "apply.job.UpdateCommands",
			"apply.plan.StackUpgrade", "apply.plan.UpgradeObstacles");
	/** Many enums have an OTHER, so that one counts only with its class. */
	private static final String CONSTANT = "(?:StackName\\.|Distribution\\.|(?!OTHER))(?:" + String.join("|", StackName.all()).toUpperCase(Locale.ROOT) + ")\\b";
	private static final String NAME = "(?:" + CONSTANT + "|\"(?:" + String.join("|", StackName.all()) + ")\"|Stacks\\.usual\\(\\)(?!\\.))";
	private static final Pattern QUESTION = Pattern.compile(String.join("|", "(?:[=!]= |case |equals\\()" + NAME, "(?<![\\w.])" + NAME + "(?: [=!]=|\\.equals|::equals)",
			"\\b(?:is|uses)(?:Legacy|Modern|Pacemaker|Rhcs3|Debian|El[0-9])\\w*\\(", "manager\\(\\)\\.equals\\(\"", "programs\\(\\)\\.(?:system|membership|services)\\(\\)\\.(?:equals|startsWith|contains)",
			"org\\.clusterwright\\.model\\.stack\\.(?:rhcs3|pacemaker)\\."));
	/** Texts are matched first, so that a comment's beginning inside one is none. */
	private static final Pattern COMMENT = Pattern.compile("(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++')|/\\*.*?\\*/|//[^\\n]*", Pattern.DOTALL);

	@Test
	void programsOfAStackAreKnownInItsRoomsOnly() throws IOException {
		List<String> found = new ArrayList<>();
		for (Path file : sources()) {
			String name = name(file);
			if (!isIn(OWN, name)) {
				programs(Files.readString(file)).forEach(l -> found.add(name + ": " + l));
			}
		}
		assertEquals(List.of(), found, "ask the design's stack instead");
	}

	@Test
	void everyRoomIsNeeded() throws IOException {
		List<String> unused = new ArrayList<>(OWN);
		for (Path file : sources()) {
			if (isIn(unused, name(file)) && !programs(Files.readString(file)).isEmpty()) {
				unused.removeIf(room -> isIn(List.of(room), name(file)));
			}
		}
		assertEquals(List.of(), unused);
	}

	@Test
	void neutralCodeNeverAsksWhichStackItIs() throws IOException {
		List<String> found = new ArrayList<>();
		for (Path file : sources()) {
			String name = name(file);
			if (!name.contains(".rhcs3.") && !name.contains(".pacemaker.") && !isIn(REGISTRIES, name) && !isIn(OF_ONE_STACK, name)) {
				lines(QUESTION, Files.readString(file)).forEach(l -> found.add(name + ": " + l));
			}
		}
		assertEquals(List.of(), found, "ask the stack for the fact that you need");
	}

	@Test
	void aQuestionIsFoundAndADefaultIsNot() {
		List<String> questions = List.of("if (stack.name() == StackName.EL9) {", "case DEBIAN12 -> 1;", "\"rhcs3\".equals(name)", "stack != Stacks.usual()", "stack.usesPacemaker()",
				"programs().services().equals(x)", "import org.clusterwright.model.stack.pacemaker.PacemakerStack;");
		assertEquals(questions, lines(QUESTION, String.join("\n", questions) + "\nchosen.orElse(StackName.EL9);"));
	}

	/** Else they would judge the designs of other stacks too. */
	@Test
	void rulesInTheRoomOfAStackAreMarkedAsItsOwn() {
		for (Class<?> rules : StackRules.class.getAnnotation(ComposedChecks.class).validators()) {
			ForStack own = rules.getAnnotation(ForStack.class);
			assertTrue(own != null && !StackRules.stacks(own).isEmpty(), rules.getSimpleName());
			for (StackName stack : StackRules.stacks(own)) {
				assertEquals(Stacks.named(stack).getClass().getPackageName().replace("model.stack", "dsl.validation"), rules.getPackageName(), rules.getSimpleName());
			}
		}
	}

	@Test
	void aProgramIsFoundAndACommentIsNot() {
		assertEquals(List.of("run(\"service cman start\");"), programs("/** cman */\nrun(\"service cman start\"); // chkconfig\n"));
		assertEquals(1, programs("String url = \"http://x\" + \"/etc/init.d/drbd\";").size());
		assertTrue(programs("report(Code.BOOT_WITHOUT_CMAN);").isEmpty());
	}

	private static List<Path> sources() throws IOException {
		List<Path> sources = new ArrayList<>();
		try (Stream<Path> bundles = Files.list(Designs.root().resolve("bundles"))) {
			for (Path bundle : bundles.sorted().toList()) {
				try (Stream<Path> files = Files.walk(bundle.resolve("src"))) {
					files.filter(f -> f.toString().endsWith(".java")).sorted().forEach(sources::add);
				}
			}
		}
		return sources;
	}

	private static String name(Path file) {
		return file.toString().replaceFirst(".*/src/org/clusterwright/", "").replace(".java", "").replace('/', '.');
	}

	private static boolean isIn(List<String> rooms, String name) {
		return rooms.stream().anyMatch(room -> name.equals(room) || name.startsWith(room + ".") || room.equals(name.replaceFirst("\\w+$", "*")));
	}

	private static List<String> programs(String source) {
		return lines(PROGRAMS, source);
	}

	private static List<String> lines(Pattern pattern, String source) {
		String code = COMMENT.matcher(source).replaceAll(m -> m.group(1) == null ? "" : Matcher.quoteReplacement(m.group(1)));
		return code.lines().map(String::strip).filter(l -> pattern.matcher(l).find()).toList();
	}
}
