package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.editing.facts.FenceTexts;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;

/**
 * How a cluster is tested before anybody trusts it. The first round is the tutorial's, before there is data: each node with each fence method, each switch,
 * each network, the quorum disk. The second is for the finished cluster: replication, migration, failover, an outage.
 */
public final class TestPlan {
	private TestPlan() {
	}

	public static Document of(RunbookCluster site) {
		DocumentBuilder out = new DocumentBuilder();
		String title = "Test plan for " + site.name();
		if (site.nodes().isEmpty()) {
			return out.chapter("Before the tests").text("This design has no nodes yet, so there is nothing to test.").build(title, site.edition());
		}
		before(site, out);
		List<TestChapter> first = firstRound(site, out);
		List<TestChapter> second = secondRound(site, out);
		overview(site, out, titles(first), titles(second));
		first.forEach(TestChapter::write);
		second.forEach(TestChapter::write);
		after(out);
		return out.build(title, site.edition());
	}

	/** All tests of the plan, in its order. */
	public static List<PlannedTest> tests(RunbookCluster site) {
		if (site.nodes().isEmpty()) {
			return List.of();
		}
		DocumentBuilder none = new DocumentBuilder();
		return Stream.of(titles(firstRound(site, none)), titles(secondRound(site, none)))
				.flatMap(List::stream).map(t -> new PlannedTest(t.number(), RichText.of(t.what()).text(), RichText.of(t.aim()).text(), t.hangs().map(n -> n.name().value()), t.exercise())).toList();
	}

	private static List<TestChapter> firstRound(RunbookCluster site, DocumentBuilder out) {
		return List.of(new FenceTests(site, out), new NetworkTests(site, out), new LostNetworkTests(site, out), site.manual().quorumTests(site, out));
	}

	private static List<TestChapter> secondRound(RunbookCluster site, DocumentBuilder out) {
		return List.of(site.manual().replicationTests(site, out), new ServiceTests(site, out));
	}

	private static List<TestChapter.Title> titles(List<TestChapter> chapters) {
		return chapters.stream().flatMap(c -> c.titles().stream()).toList();
	}

	private static void before(RunbookCluster site, DocumentBuilder out) {
		out.chapter("Before the tests");
		out.text("""
				Find the problems now, not at 3 a.m. If fencing fails in production, the cluster hangs until someone intervenes. If the network fails, the nodes fence each other. Run the **first round** as soon as the cluster runs and before there is any
				data, and the **second round** when everything is built. Repeat the relevant tests after any change to fencing, %s or these settings.
				""".formatted(VirtualMachines.areAll(site) ? "the hypervisors, their networks" : "power, cables, switches"));
		out.warn("These tests crash nodes and cut their power. "
				+ (VirtualMachines.areAll(site) ? "Have access to the hypervisors." : "Have someone on site."));
		out.section("Prerequisites");
		List<String> needs = new ArrayList<>();
		needs.add("The cluster is running on " + site.all() + (site.nodes().size() == 1 ? "." : ", and every node is a member."));
		if (!site.cluster().services().isEmpty()) {
			needs.add("No services or guests are running during the first round.");
		}
		needs.add("The clocks agree, so that you can compare the logs.");
		out.items(needs);
		out.run(site.onAll(), site.commands().members() + "\ndate");
		out.check(site.boxes(), "is a member, and its clock is correct");
		windows(site, out);
		passwords(site, out);
		devices(site, out);
	}

	private static void windows(RunbookCluster site, DocumentBuilder out) {
		int nodes = site.nodes().size();
		int bonds = site.cluster().bonding().all().size();
		if (nodes == 1 && bonds == 0) {
			out.run("Watch the log in a second terminal:", site.system().followLog());
			return;
		}
		out.section("Terminals");
		List<String> items = new ArrayList<>();
		items.add("For fencing: two terminals side by side" + (nodes == 1 ? "" : " for each node") + ". Type in the left one, and follow the log in the right one.");
		if (bonds > 0) {
			items.add("For the network, beside it: a small terminal for " + (bonds == 1 ? "the bond" : "each of the " + bonds + " bonds") + (nodes == 1 ? "." : " on each node."));
		}
		out.items(items);
		out.run("In the right terminal of each node:", "clear; " + site.system().followLog());
		if (bonds > 0) {
			out.run("In the small terminals, one line in each:", RunbookCluster.lines(site.cluster().bonding().all().stream().map(b -> "watch cat /proc/net/bonding/"
					+ ShellWords.quote(b.name().value())).toList()));
		}
	}

	private static void passwords(RunbookCluster site, DocumentBuilder out) {
		Set<String> secrets = new LinkedHashSet<>();
		boolean written = false;
		for (EffectiveNode node : site.nodes()) {
			for (EffectiveFenceMethod method : site.cluster().fencing().methods(node)) {
				secrets.addAll(FenceTexts.secrets(site.cluster(), method));
				written |= FenceTexts.typed(site.cluster(), method, "status").stream().anyMatch(c -> c.contains("$password"));
			}
		}
		if (secrets.isEmpty() && !written) {
			return;
		}
		out.section("Passwords");
		out.text("The commands below take passwords from shell variables, to keep them out of the history. Enter them once in the left terminal of each node, and again "
				+ "after a reboot; your input is not echoed.");
		// In braces the shell reads all of it before it runs any: pasted without them, the next line would be taken for the password.
		List<String> lines = new ArrayList<>(List.of("{", "stty -echo"));
		secrets.forEach(s -> lines.add("printf 'The secret %s: ' " + ShellWords.quote(s) + "; IFS= read -r " + FenceTexts.variable(s) + "; echo"));
		if (written) {
			lines.add("printf 'The password in the design: '; IFS= read -r password; echo");
		}
		lines.addAll(List.of("stty echo", "}"));
		out.run("In the left terminal of each node:", RunbookCluster.lines(lines));
	}

	private static void devices(RunbookCluster site, DocumentBuilder out) {
		if (site.nodes().stream().allMatch(n -> site.cluster().fencing().methods(n).isEmpty())) {
			return;
		}
		out.section("Query every fence device");
		out.text("This is harmless and catches wrong names, addresses and passwords. Run it from a node that would do the fencing; every device must report that the power is on.");
		for (EffectiveNode victim : site.nodes()) {
			List<String> lines = new ArrayList<>();
			site.cluster().fencing().methods(victim).forEach(m -> FenceTexts.typed(site.cluster(), m, "status").stream().filter(l -> !lines.contains(l)).forEach(lines::add));
			List<EffectiveNode> others = site.nodes().stream().filter(n -> n != victim).toList();
			out.run((others.isEmpty() ? "On another machine" : "On " + RunbookCluster.names(others)) + ", for " + RunbookCluster.code(victim) + ":", RunbookCluster.lines(lines));
			out.check(RunbookCluster.boxes(others), "all devices of " + RunbookCluster.code(victim) + " answer");
		}
	}

	private static void overview(RunbookCluster site, DocumentBuilder out, List<TestChapter.Title> first, List<TestChapter.Title> second) {
		out.chapter("All tests");
		if (site.nodes().stream().allMatch(n -> site.cluster().fencing().methods(n).isEmpty())) {
			out.warn(RichText.plain(site.name()) + " has no fence methods." + (site.nodes().size() > 1 ? " A cluster without fencing must not be started." : ""));
		}
		out.section("First round: before there is data");
		table(out, first);
		if (first.isEmpty()) {
			out.text("This design has neither fence methods nor bonds, so there is nothing to test yet.");
		}
		out.section("Second round: with everything running");
		table(out, second);
	}

	private static void table(DocumentBuilder out, List<TestChapter.Title> tests) {
		out.table(List.of("Test", "What you do", "What it proves", "Pass?"), tests.stream().map(t -> List.of(t.number(), t.what(), t.aim(), "")).toList());
	}

	private static void after(DocumentBuilder out) {
		out.chapter("Result");
		out.check(List.of(), "all tests passed; any failures were fixed and retested");
		out.check(List.of(), "the test logs have been saved");
		out.fields("Result", "Date", "Who");
	}
}
