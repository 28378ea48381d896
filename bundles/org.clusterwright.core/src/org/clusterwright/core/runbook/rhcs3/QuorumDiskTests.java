package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.rhcs3.QuorumDiskTimes;

/** The quorum disk: whether the last node keeps running, and what happens when a heuristic fails or the disk is gone. Messages are those of qdiskd 3.0.12. */
final class QuorumDiskTests implements TestChapter {
	private static final Pattern ADDRESS = Pattern.compile("(?<![\\d.])\\d{1,3}(?:\\.\\d{1,3}){3}(?![\\d.])");

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final Optional<Section> disk;
	private final List<String> programs;

	QuorumDiskTests(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.disk = site.nodes().size() > 1 ? site.cluster().quorum().disk() : Optional.empty();
		this.programs = disk.stream().flatMap(d -> Statements.all(d, Heuristic.class).stream()).map(Heuristic::getProgram).filter(p -> p != null && !p.isBlank()).toList();
	}

	private boolean lastGoesOn() {
		Quorum quorum = site.cluster().quorum();
		return site.first().votes().value() + quorum.diskVotes().map(Effective::value).orElse(0L) >= quorum.quorum();
	}

	@Override
	public List<Title> titles() {
		List<Title> titles = new ArrayList<>();
		if (disk.isPresent()) {
			titles.add(new Title("Q1", "hang all nodes but one", lastGoesOn() ? "the last node keeps running alone" : "the last node stops, as designed"));
			if (!programs.isEmpty()) {
				titles.add(new Title("Q2", "make a heuristic fail on one node", "that node leaves, the others continue"));
			}
			titles.add(new Title("Q3", "disconnect the disk from one node, then from all", "that node is fenced; without the disk the cluster keeps running"));
		}
		return titles;
	}

	@Override
	public void write() {
		if (disk.isEmpty()) {
			return;
		}
		out.chapter("The quorum disk");
		last();
		if (!programs.isEmpty()) {
			heuristic();
		}
		lost();
	}

	private void last() {
		Quorum quorum = site.cluster().quorum();
		EffectiveNode left = site.first();
		List<EffectiveNode> others = site.nodes().subList(1, site.nodes().size());
		out.section("Q1: only one node is left");
		out.text("Hang all the others within a few seconds of each other.");
		out.run(site.on(others), "echo c > /proc/sysrq-trigger");
		out.run(RunbookCluster.on(left), "cman_tool status");
		long votes = left.votes().value() + quorum.diskVotes().map(Effective::value).orElse(0L);
		out.expect("", "Nodes: 1\nTotal votes: " + votes + "\nQuorum: " + quorum.quorum() + (lastGoesOn() ? "" : " Activity blocked"));
		out.text(lastGoesOn() ? RunbookCluster.code(left) + " must fence each of the others in turn and keep running."
				: "The quorum disk of this design has too few votes to keep the last node going. If you expected it to continue, give the disk one vote fewer than there are nodes.");
		TestChapter.result(out, "Q1: " + (lastGoesOn() ? "the last node kept running" : "the last node stopped"));
	}

	private void heuristic() {
		EffectiveNode victim = site.nodes().get(site.nodes().size() - 1);
		boolean reboots = disk.flatMap(d -> Settings.flag(d, "reboot")).map(Effective::value).orElse(true);
		out.section("Q2: a heuristic fails");
		out.text("Each node runs these checks periodically: " + RunbookCluster.listed(programs.stream().map(RichText::value).toList()) + ". Make one fail on one node:");
		Matcher address = ADDRESS.matcher(programs.get(0));
		if (address.find()) {
			out.run(RunbookCluster.on(victim), "iptables -I OUTPUT -d " + ShellWords.quote(address.group()) + " -j DROP");
		} else {
			out.text("Break whatever the first one checks, on " + RunbookCluster.code(victim) + " only.");
		}
		out.expect("The log on " + RunbookCluster.code(victim) + ":", "qdiskd[\u2026]: Score insufficient for master operation (\u2026); downgrading");
		out.text(reboots ? "The node then reboots itself at once, which also removes the rule. The others must stay quorate and continue." : "The node stays up, without the disk's votes. The others must stay quorate and continue.");
		if (reboots && programs.size() == 1) {
			out.warn("The target of the only heuristic is a single point of failure: when it is down for all nodes, **all of them reboot**. Use several heuristics, or `reboot no`, if you do not want that.");
		}
		TestChapter.result(out, "Q2: only " + RunbookCluster.code(victim) + " left");
	}

	private void lost() {
		EffectiveNode victim = site.nodes().get(site.nodes().size() - 1);
		long seconds = QuorumDiskTimes.of(site.cluster()).eviction() / 1000;
		boolean survives = site.cluster().quorum().nodeVotes() >= site.cluster().quorum().quorum();
		out.section("Q3: the disk is lost");
		out.text("Pull all storage cables of " + RunbookCluster.code(victim) + ". After about " + seconds + " s (interval x tko) the others evict it:");
		out.expect("The log on the others:", "qdiskd[\u2026]: Writing eviction notice for node " + victim.id().value() + "\nfenced[\u2026]: fencing node " + victim.hostName().value() + "\nfenced[\u2026]: fence "
				+ victim.hostName().value() + " success");
		out.text("Bring it back. Then disconnect the disk from all nodes at once, for example at the storage itself:");
		out.run(site.onAll(), "cman_tool status");
		out.text(survives ? "`Nodes: " + site.nodes().size() + "`, and no `Activity blocked`: all nodes together have enough votes without the disk." : "`Activity blocked`: in this design the nodes alone do not have enough votes.");
		TestChapter.result(out, "Q3: one node without the disk was fenced; all of them without it " + (survives ? "kept running" : "stopped"));
	}
}
