package org.clusterwright.core.runbook.rhcs3;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.help.HelpChapters;
import org.clusterwright.core.help.HelpValues;
import org.clusterwright.core.runbook.BundleChapter;
import org.clusterwright.core.runbook.Disks;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;

/** What nobody needs in order to work, but wants to look up: the files as they are on the nodes, and cluster.conf explained. */
final class Reference {
	static final String STAGES = "Reference: cluster.conf explained";
	private static final List<String> AFTER_STAGES = List.of("## After the foundation", "## Check and load");

	private Reference() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		Disks.reference(site, out);
		if (site.nodes().size() > 1) {
			stages(site, out);
		}
		out.chapter(Headings.FILES);
		out.text("These are the files that `install.sh` installs, for comparison when troubleshooting. You do not need to type them in.");
		out.section("What is installed");
		BundleChapter.contents(site, out);
		out.section("cluster.conf");
		site.list(out, FirstStart.CONF);
		NetworkFiles.write(site, out);
		if (site.hasDrbd()) {
			out.section("DRBD's files");
			Replication replication = site.cluster().replication();
			Stream.concat(replication.design().map(d -> new DrbdFiles(d).common()).stream(), replication.resources().stream().map(ReplicatedResource::file)).distinct()
					.forEach(path -> site.list(out, path));
			DrbdChapter.reference(site, out);
		}
		site.cluster().guests().described().stream().findFirst().ifPresent(g -> {
			out.section("The definition of a guest");
			site.list(out, site.cluster().guests().definitions(g.design()).value() + "/" + g.name().value() + ".xml");
		});
	}

	/** The help's chapter on the stages says it already; here it becomes sections. */
	private static void stages(RunbookCluster site, DocumentBuilder out) {
		List<String> lines = HelpChapters.markup("stages", HelpValues.of(site.cluster(), true));
		int from = 0;
		while (from < lines.size() && !lines.get(from).startsWith("## ")) {
			from++;
		}
		int to = AFTER_STAGES.stream().mapToInt(lines::indexOf).filter(i -> i >= 0).min().orElse(lines.size());
		out.chapter(STAGES);
		out.text("This chapter builds up the file one piece at a time. The whole file is in [[" + Headings.FILES + "]].");
		ChapterText.write(lines.subList(from, to), out);
	}
}
