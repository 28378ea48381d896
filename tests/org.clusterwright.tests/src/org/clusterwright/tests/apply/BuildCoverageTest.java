package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command of the runbook's build chapters is run by apply, checked by it, or named in its plan. */
class BuildCoverageTest {
	/** These change nothing. */
	private static final Pattern LOOKS = Pattern.compile("(watch )?(cat|ls|df|cd|uname|ping6?|getent|sha256sum|pvs|vgs"
			+ "|lvs|id|date|networkctl|mountpoint|modinfo|lsblk|journalctl -f|chronyc sources|multipath -ll|nft list"
			+ "|drbdadm (dump|status)|corosync -t|corosync-\\w+tool -s|pcs (stonith |quorum device )?status"
			+ "|crm_resource --wait|firewall-cmd --get-active-zones|sh verify.sh)( [^>;]*)?|ip (-6 )?(link|addr)"
			+ "|sh install.sh --dry-run \\| less|parted \\S+ unit s print");
	/** What a person types, and what must then be in the plan, because it has the same result. */
	private static final List<Map.Entry<String, String>> SAME_RESULT = List.of(
			Map.entry("apt update", "apt-get -qq update"),
			Map.entry("(?:apt|dnf) install (.*)", " install $1"),
			// Apply uploads the bundle, and install.sh backs up what it replaces.
			Map.entry("tar -C /root -xzf .*|tar -czf /root/etc-before-cluster.tar.gz /etc", "sh install.sh"),
			Map.entry("python3 -m tarfile -e .*", "sh install.sh"),
			Map.entry("firewall-cmd --reload|systemctl (reload-or-restart nftables|restart chronyd?)", "\nreboot\n"),
			Map.entry("sh steps/12-key-files.sh", "/dev/urandom"),
			Map.entry("(corosync-qdevice-net-certutil -Q -n \\S+ \\S+) .*", "$1"),
			Map.entry("test -f /root/.ssh/id_rsa \\|\\| ssh-keygen (.*)", "ssh-keygen -q $1"),
			Map.entry("for name in .*; do ssh(-copy-id)? .*", "; do ssh-copy-id -i /root/.ssh/id_rsa.pub"),
			Map.entry("pcs stonith sbd device setup device=(\\S+)", "sbd -d $1 -1 5 -2 2 -3 1 -4 10 create"),
			Map.entry("pcs stonith sbd enable \\S+ device=(\\S+)", "SBD_DEVICE=\"$1\""),
			Map.entry("pcs stonith sbd watchdog list", "/dev/watchdog"),
			Map.entry("pcs stonith sbd status", "systemctl enable sbd"),
			Map.entry("pcs cluster start --all --wait", "systemctl start"),
			// Apply starts and stops only the storage that it creates.
			Map.entry("drbdadm adjust all", "31-drbd-first-start.sh"),
			Map.entry("sh steps/49-release-storage.sh", "drbdadm down"),
			Map.entry("sh steps/49-release-storage.sh", "vgchange -an"));

	/** The sample has each design on one system, and the one with guests on all. */
	static List<Arguments> designs() throws IOException {
		List<Arguments> all = Stream.concat(NewerStacksTest.examples().stream().map(name -> "examples/" + name),
				Stream.of("workloads/file-server", "workloads/images", "workloads/replicated-postgresql",
						"virtual/sbd").map(name -> "testdata/" + name))
				.filter(name -> !name.matches(".*(an-clusterA|three-nodes)"))
				.flatMap(name -> Stream.of(Distribution.values()).filter(system -> system.stack().hasSystem())
						.map(system -> Arguments.of(name, system))).toList();
		return Sweep.sample(all, 1, one -> one.get()[0].equals("examples/guests") ? one.get()[1] : one.get()[0]);
	}

	/** The plan for freshly installed machines, which give these answers besides. */
	static ChangePlan build(Design design, Map<String, Fact<String>> answers) throws IOException {
		Design other = SimulatedCluster.design(LivePlanTest.DESIGN.replace("debian12",
				design.cluster().stack().name().toString())
				.replace("node one", "node x").replace("node two", "node y"));
		ClusterState assumed = OfflineState.of(other, design);
		List<SurveyedNode> nodes = new ArrayList<>();
		for (String name : design.nodeNames()) {
			Map<String, Fact<String>> all = new HashMap<>(answers);
			assumed.node(name).orElseThrow().sections()
					.forEach((heading, text) -> all.putIfAbsent(heading, new Fact.Known<>(text)));
			nodes.add(SurveyedNode.of(name, all));
		}
		return accepted(ChangePlanner.plan(new Draft.Inputs(design, Optional.of(other),
				new ClusterState(nodes, Map.of()), SecretSource.NONE, true, false), Optional.empty()).plan());
	}

	@ParameterizedTest
	@MethodSource("designs")
	void applyLeavesNothingOutSilently(String name, Distribution system) throws IOException {
		String text = Designs.read(name + ".cluster");
		ParsedDesign parsed = Designs.LANGUAGE.validate(text.replaceFirst("(?m)^\\s*stack \\w+", "stack "
				+ system.stack() + (text.contains("alerts") ? "" : "\nalerts { mail a@example.com  relay mx }")));
		if (Design.of(parsed).isEmpty()) {
			assertTrue(system.has(Trait.NO_LOCK_MANAGER), parsed.findings().toString());
			return;
		}
		Design design = Design.of(parsed).orElseThrow();
		ChangePlan plan = build(design, Map.of());
		assertEquals(List.of(), plan.obstacles());
		Document runbook = Manuals.runbook(design.cluster(), design.plan(), Optional.empty());
		assertEquals(List.of(), leftOut(runbook, design, plan));
		for (BuildStep step : BuildSteps.of(design.cluster()).all()) {
			assertTrue(runbook.blocks().stream().anyMatch(block -> block instanceof Block.Heading heading
					&& heading.title().equals(step.section())), step.section());
			if (isCheck(step)) {
				assertTrue(commands(Answers.procedure(plan, design, design)).contains(step.test()), step.id());
			}
			for (String command : step.commands()) {
				assertTrue(commands(runbook).contains(command), command);
				assertTrue(design.step(step.nodeNames().getFirst(), step.script()).isPresent(), step.script());
			}
		}
		Document more = new DocumentBuilder().chapter("Before you begin").section("SELinux")
				.run("On each node:", "uname -n && setsebool -P other on").build("", "");
		assertEquals(List.of("SELinux: setsebool -P other on"), leftOut(more, design, plan));
	}

	private static String commands(Document document) {
		return document.blocks().stream().map(block -> block instanceof Block.Commands typed ? typed.lines() : "")
				.collect(Collectors.joining());
	}

	private static List<String> leftOut(Document runbook, Design design, ChangePlan plan) {
		Document procedure = Answers.procedure(plan, design, design);
		String typed = commands(procedure);
		String notes = plan.notes() + " " + plan.steps().stream().map(Step::notes).toList();
		// Plan checks the repositories by searching them, and gives their commands.
		String done = typed + BuildSteps.of(design.cluster()).all().stream().flatMap(step -> step.commands().stream()
				.filter(line -> typed.contains(step.call()) || step.phase() == Phase.REPOSITORIES
						&& notes.contains(line))).collect(Collectors.joining("\n"));
		List<String> left = new ArrayList<>();
		RunbookSection.of(runbook, design.nodeNames()).stream()
				.dropWhile(section -> !section.chapter().equals("Before you begin"))
				.takeWhile(section -> !section.chapter().startsWith("Reference"))
				.filter(section -> !section.title().startsWith("If ") && !isNamed(section, design, notes))
				.forEach(section -> section.blocks().stream().flatMap(BuildCoverageTest::required)
						.filter(command -> !LOOKS.matcher(command).matches() && !isIn(done, command))
						.forEach(command -> left.add(section.title() + ": " + command)));
		return left.stream().distinct().toList();
	}

	/** A check that lists its commands speaks only for those, and not for the rest of its section. */
	private static boolean isNamed(RunbookSection section, Design design, String notes) {
		return notes.contains("\"" + section.title() + "\"") && BuildSteps.of(design.cluster()).all().stream()
				.noneMatch(step -> step.section().equals(section.title()) && isCheck(step)
						&& !step.commands().isEmpty());
	}

	private static boolean isCheck(BuildStep step) {
		return step.handling() != BuildStep.Handling.RUN && !step.test().isEmpty();
	}

	/** Without the alternatives and remedies, which a build that goes well does not need. */
	private static Stream<String> required(Block block) {
		return block instanceof Block.Commands commands
				&& !commands.where().runs().getFirst().text().matches("(If|Only (if|where|without)) .*")
						? Stream.of(commands.lines().split("\n| && ")) : Stream.empty();
	}

	private static boolean isIn(String done, String command) {
		return done.contains(command) || SAME_RESULT.stream().anyMatch(same -> command
				.matches(same.getKey()) && done.contains(command.replaceFirst(same.getKey(), same.getValue())));
	}
}
